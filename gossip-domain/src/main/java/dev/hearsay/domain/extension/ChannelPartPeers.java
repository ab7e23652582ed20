// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.extension;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.channel.ChannelContext;
import dev.hearsay.domain.channel.ChannelSession;
import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartPeers;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The members of a channel's prefix tree whose heartbeats indicate that they accept block parts.
 */
public final class ChannelPartPeers implements PartPeers {

  private final ChannelSession session;
  private final ChannelContext node;
  private final BlockPeers peers;

  /** Creates a view of the peers in a session's channel. */
  public ChannelPartPeers(ChannelSession session, BlockPeers peers) {
    this.session = session;
    this.node = session.node();
    this.peers = peers;
  }

  @Override
  public PkiId self() {
    return node.self().pkiId();
  }

  /** Checks the latest heartbeats, because a member may have restarted with a different version. */
  @Override
  public List<Reachable> members() {
    return node.signals(self(), HeartbeatFlags.ACCEPTS_PARTS)
        ? peers.inTree().stream()
            .filter(member -> node.signals(member.pkiId(), HeartbeatFlags.ACCEPTS_PARTS))
            .toList()
        : List.of();
  }

  @Override
  public boolean acceptLargeParts() {
    return allSignal(HeartbeatFlags.ACCEPTS_LARGE_PARTS);
  }

  @Override
  public boolean acceptFlowControl() {
    return allSignal(HeartbeatFlags.ACCEPTS_FLOW_CONTROL);
  }

  private boolean allSignal(long flag) {
    return members().stream().allMatch(member -> node.signals(member.pkiId(), flag));
  }

  @Override
  public boolean acceptsCompression(PkiId member) {
    return node.signals(member, HeartbeatFlags.ACCEPTS_COMPRESSION);
  }

  @Override
  public Clearance clearance() {
    return peers.clearance();
  }

  @Override
  public long heightClaimedBy(PkiId member) {
    return peers.verifiedHeightOf(member);
  }

  @Override
  public void sign(
      GossipMessage draft,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed) {
    session.sign(draft, onSigned, onFailed);
  }

  @Override
  public void verify(
      SignedMessage message,
      PkiId author,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    Optional<ValidatedIdentity> identity = node.identities().get(author, now);
    if (identity.isEmpty()) {
      callback.accept(new VerificationResult.Failed<>(Rejection.UNKNOWN_IDENTITY, ""), now);
      return;
    }
    MessageCheck check =
        new MessageCheck(message, author, new MessageCheck.Signer.Known(identity.get()));
    session.verifyWhileJoined(check, from, now, callback);
  }
}
