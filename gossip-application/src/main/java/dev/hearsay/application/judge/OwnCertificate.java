// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import org.jspecify.annotations.Nullable;

/**
 * Checks, once per configuration, whether a channel accepts this node's certificate as that of a
 * reader. Confined to the channel's loop.
 */
public final class OwnCertificate {
  /** Why a channel waits while the certificate is not accepted, and what to do about it. */
  public static final String REJECTED =
      "the channel's configuration has revoked this node's certificate, or does not let it read;"
          + " get another certificate, or an update that admits this one";

  private static final Bytes PROBE = Bytes.utf8("hearsay: is this node a reader?");

  private @Nullable ChannelConfig checked;
  private boolean isAccepted = true;

  /** Checks the certificate against the configuration in effect, unless it already has. */
  public void check(ChannelConfig inEffect, MessageCryptoService crypto) {
    if (checked == null || checked.sequence() != inEffect.sequence()) {
      isAccepted = isReader(inEffect.channel(), crypto);
      checked = inEffect;
    }
  }

  /** Returns false if the last configuration that was checked rejects the certificate. */
  public boolean isAccepted() {
    return isAccepted;
  }

  private static boolean isReader(ChannelId channel, MessageCryptoService crypto) {
    try {
      return crypto.verifyByChannel(channel, crypto.self().identity(), crypto.sign(PROBE), PROBE);
    } catch (SigningException unavailable) {
      return true; // Without its key, the node could not fetch anything.
    }
  }
}
