// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.peer.delivery.Stall.Cause;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.history.CatchUp;
import java.time.Duration;
import java.util.Optional;

/**
 * Says why a peer's channel makes no progress at one moment. This is a pure function of its
 * components, from which both readiness and an embedding application get their answer.
 *
 * @param blockedFor how long the channel's loop has been unresponsive
 */
@InternalApi
public record ChannelDiagnosis(
    ChannelSnapshot channel, NodeView node, Duration blockedFor, Now now) {

  /** A shorter wait is normal, for example for a remote signer or a slow disk. */
  private static final Duration MAX_BLOCKED = Duration.ofSeconds(25);

  private static final String LEFT = "the node has left the channel";
  private static final String NO_PEER = "no peer in the channel is reachable";

  /**
   * Returns the most important cause for which there is enough evidence. A cause comes before its
   * symptoms: a channel that has stopped, for example, also waits for a block.
   */
  public Optional<Stall> stall() {
    return stop().or(this::unreceivedBlock).or(this::lackOfSource);
  }

  /**
   * Describes the {@link #stall}, or else a condition that is too uncertain to make a node unready.
   */
  Optional<String> obstacle() {
    boolean isAlone = channel.delivery().isEmpty() && heights().claims().isEmpty();
    return stall()
        .map(Stall::detail)
        .or(() -> Optional.of(channel.waiting()).filter(missing -> !missing.isEmpty()))
        .or(() -> Optional.of(LEFT).filter(_ -> hasLeft()))
        .or(() -> Optional.of(NO_PEER).filter(_ -> isAlone));
  }

  /** The committer counts a block that it has failed to store, whereas the node does not. */
  private long height() {
    return channel.isAdmitted() ? heights().ledger() : channel.position().height();
  }

  private Optional<Stall> stop() {
    Throwable failure = channel.cause();
    if (failure != null) {
      return stall(
          channel.hasRejectedBlock() ? Cause.BLOCK_REJECTED : Cause.CANNOT_STORE,
          "the channel has stopped: " + failure.getMessage());
    }
    if (blockedFor.compareTo(MAX_BLOCKED) >= 0) {
      return stall(
          Cause.CANNOT_STORE, "the block consumer or the ledger has not returned; check the disk");
    }
    if (!channel.storageProblem().isEmpty()) {
      return stall(
          Cause.CANNOT_STORE,
          channel.storageProblem()
              + "; fix this and restart the node, or set hearsay.ledger to off");
    }
    return channel.isAdmitted()
        ? Optional.empty()
        : stall(
            Cause.NOT_A_MEMBER,
            "the channel's configuration does not accept this node's organization or certificate;"
                + " wait for a block that does, join with a newer block, or run 'hearsay channel"
                + " leave'");
  }

  /**
   * The heights that a minority of the peers report may be false, so they are not enough evidence
   * that a block exists.
   */
  private Optional<Stall> unreceivedBlock() {
    if (failedDelivery()
        .filter(it -> it.ends().containsKey(DeliveryEnd.BLOCK_TOO_LARGE))
        .isPresent()) {
      return ordererStall(Cause.BLOCK_TOO_LARGE, "; increase the heap, or " + CatchUp.RAISE_LIMIT);
    }
    if (channel.waiting().isEmpty()) {
      return Optional.empty();
    }
    if (channel.run().isNextOversized()) {
      return stall(Cause.BLOCK_TOO_LARGE, channel.waiting());
    }
    return isBelow(height(), higher(heights().proven(), heights().majorityClaim()))
        ? stall(Cause.BLOCK_MISSING, channel.waiting())
        : Optional.empty();
  }

  /**
   * Without orderers, blocks are published by hand. A node that is all alone is not stalled either,
   * because the first node of a network must be able to become ready.
   */
  private Optional<Stall> lackOfSource() {
    if (channel.isSetToFetch()) {
      return lackOfOrderer();
    }
    return channel.hasOrderers() && heights().claims().isEmpty() && !node.alive().isEmpty()
        ? sourceStall(
            Cause.NO_PEERS,
            NO_PEER
                + ", and the node is not a leader; join another peer to the channel, or enable"
                + " leader election (peer.gossip.useLeaderElection)")
        : Optional.empty();
  }

  /** A node that may lead needs an orderer, or a live peer that has won the election. */
  private Optional<Stall> lackOfOrderer() {
    if (!channel.hasOrderers()) {
      return stall(
          Cause.NO_ORDERER,
          "the channel's configuration has no orderer's address; add one, or disable fetching from"
              + " orderers (peer.gossip.orgLeader and peer.gossip.useLeaderElection)");
    }
    if (failedDelivery().isPresent()) {
      return ordererStall(Cause.NO_ORDERER, /* advice= */ "");
    }
    boolean isLeader = channel.delivery().isPresent();
    boolean followsLeader = !channel.isCandidate() && !heights().claims().isEmpty();
    if (!isLeader && (followsLeader || channel.run().isWatchingOrderer())) {
      return Optional.empty();
    }
    if (channel.hasGivenUp(now)) {
      return sourceStall(
          Cause.NO_ORDERER,
          "the node has stepped down as the leader because no orderer served it, and no peer has"
              + " taken over");
    }
    return isLeader
        ? Optional.empty()
        : sourceStall(Cause.NO_ORDERER, "no leader has been elected");
  }

  private Heights heights() {
    return Heights.of(node, channel.channel());
  }

  private boolean hasLeft() {
    return node.channel(channel.channel()).isEmpty();
  }

  private Optional<DeliveryView> failedDelivery() {
    return channel.delivery().filter(delivery -> !delivery.problem().isEmpty());
  }

  /** The problem may quote the orderer, or a proxy in front of it. */
  private Optional<Stall> ordererStall(Cause cause, String advice) {
    return failedDelivery()
        .map(delivery ->
            new Stall(
                channel.channel(),
                height(),
                cause,
                PrintableText.of(delivery.problem() + advice),
                PrintableText.of(channel.ordererOutage() + advice)));
  }

  /** A node outside the channel sees neither peers nor a leader. */
  private Optional<Stall> sourceStall(Cause cause, String detail) {
    return stall(cause, hasLeft() ? LEFT : detail);
  }

  private Optional<Stall> stall(Cause cause, String detail) {
    return Optional.of(new Stall(channel.channel(), height(), cause, PrintableText.of(detail)));
  }
}
