// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.Optional;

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

  /**
   * Returns a channel member with its roles, for use in policy evaluation. The default
   * implementation treats every member as a peer of its organization, which disables {@link
   * SecurityCheck#MEMBER_ROLES}. Gossip does not call this method; {@code PrivateDataHandler} does.
   *
   * @param member an identity that {@link #verifyByChannel} accepts in this channel
   */
  default Signers signer(ChannelId channel, ValidatedIdentity member) {
    DefaultMethodProbe.signalIfProbe(channel);
    return Peers.one(member.org(), member.identity());
  }

  /**
   * Returns the signers that are valid channel members and whose signatures are correct, together
   * with their roles. Each signer appears once, in signing order. Administrators and orderers also
   * count as members. An unknown channel has no members.
   *
   * @return the signers; the {@code Optional} is empty only if this service cannot determine the
   *     roles of members. The default implementation returns empty, and thereby disables {@link
   *     SecurityCheck#ADMIN_SIGNATURES}
   */
  default Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return Optional.empty();
  }
}
