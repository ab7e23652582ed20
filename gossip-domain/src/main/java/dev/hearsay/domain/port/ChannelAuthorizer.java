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

/** The role of {@link MessageCryptoService} that matches signers against a channel's policies. */
public interface ChannelAuthorizer {

  /**
   * Whether {@code signature} over {@code message} satisfies the readers policy of a channel. False
   * for an unknown channel.
   */
  boolean verifyByChannel(ChannelId channel, PeerIdentity author, Bytes signature, Bytes message);

  /**
   * Whether a peer satisfies the readers policy of a channel, based on the handshake of its link.
   * False for an unknown channel.
   */
  default boolean isReader(ChannelId channel, ConnectionInfo peer) {
    return verifyByChannel(
        channel, peer.peer().identity(), peer.proof().signature(), peer.proof().payload());
  }

  /**
   * A member of a channel with its roles, for evaluating policies. The default treats every member
   * as a peer of its organization, which omits {@link SecurityCheck#MEMBER_ROLES}.
   *
   * @param member an identity that {@link #verifyByChannel} accepts in this channel
   */
  default Signers signer(ChannelId channel, ValidatedIdentity member) {
    DefaultMethodProbe.signalIfProbe(channel);
    return Peers.one(member.org(), member.identity());
  }

  /**
   * The valid members of a channel whose signatures are correct, with their roles: each member
   * once, in signing order. Administrators and orderers are members, too. An unknown channel has no
   * members.
   *
   * @return empty only if this service does not know the roles of members. That is the default, and
   *     omits {@link SecurityCheck#ADMIN_SIGNATURES}
   */
  default Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return Optional.empty();
  }
}
