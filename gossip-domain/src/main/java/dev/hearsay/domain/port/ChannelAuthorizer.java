// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.ConnectionInfo;

/** The part of {@link MessageCryptoService} that checks signers against a channel's policies. */
public interface ChannelAuthorizer {

  /**
   * Returns whether {@code signature} over {@code message} satisfies the Readers policy of a
   * channel. Returns false for an unknown channel.
   */
  boolean verifyByChannel(ChannelId channel, PeerIdentity author, Bytes signature, Bytes message);

  /**
   * Returns whether a peer satisfies the Readers policy of a channel, based on the handshake that
   * the peer sent on its link. Returns false for an unknown channel.
   */
  default boolean isReader(ChannelId channel, ConnectionInfo peer) {
    return verifyByChannel(
        channel, peer.peer().identity(), peer.proof().signature(), peer.proof().payload());
  }
}
