// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.Sha256;
import java.security.MessageDigest;

/**
 * The MAC with which a peer identifies a channel in a StateInfo (wire §6). It is the SHA-256 hash
 * of the peer's PKI-ID and the channel name, so only peers that know the name can tell which
 * channel is meant.
 */
@InternalApi
public final class ChannelMac {

  /** The length of a MAC in bytes. */
  public static final int LENGTH = 32;

  private ChannelMac() {}

  /** Returns the MAC that {@code peer} uses to identify {@code channel}. */
  public static Bytes of(PkiId peer, ChannelId channel) {
    MessageDigest digest = Sha256.digest();
    digest.update(peer.value().asByteBuffer());
    digest.update(channel.name().asByteBuffer());
    return Bytes.wrap(digest.digest());
  }
}
