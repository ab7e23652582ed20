// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.Sha256;
import java.security.MessageDigest;

/**
 * The MAC by which a peer names a channel in a StateInfo: SHA-256 over its PKI-ID and the name of
 * the channel. Only those who know the name can tell which channel it is.
 */
@InternalApi
public final class ChannelMac {

  /** The length of a MAC in bytes. */
  public static final int LENGTH = 32;

  private ChannelMac() {}

  /** The MAC by which {@code peer} names {@code channel}. */
  public static Bytes of(PkiId peer, ChannelId channel) {
    MessageDigest digest = Sha256.digest();
    digest.update(peer.value().asByteBuffer());
    digest.update(channel.name().asByteBuffer());
    return Bytes.wrap(digest.digest());
  }
}
