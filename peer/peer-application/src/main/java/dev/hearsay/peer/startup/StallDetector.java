// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.startup;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.peer.delivery.Stall.Cause;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelSnapshot;
import dev.hearsay.peer.startup.Readiness.Heights;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the channels that make no progress, and logs when that changes. Readiness, the admin API
 * and the metrics all report the result, so they always agree.
 *
 * <p>The detector runs outside the channels' loops, so it also notices a loop that hangs. Call
 * {@link #observe} about once a second, from one thread at a time. The other methods are
 * thread-safe.
 */
@InternalApi
public final class StallDetector implements InlineListener {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /**
   * How long a condition that often clears by itself may last while the ledger does not grow. This
   * is long enough for an election, and ends before {@link Readiness} stops waiting for peers.
   */
  static final Duration GRACE_PERIOD = Readiness.TIMEOUT.minusSeconds(5);

  private static final String SIZE_ADVICE =
      "; increase the heap or peer.maxRecvMsgSize, as 'hearsay doctor' recommends";

  private final AtomicLong oversizedMessages = new AtomicLong();

  /** The channels in which this node, as a standby, is connected to an orderer. */
  private final Set<ChannelId> watching = ConcurrentHashMap.newKeySet();

  private final Map<ChannelLifecycle, Watch> watches = new HashMap<>();
  private volatile List<Stall> stalls = List.of();

  @Override
  public void on(GossipEvent event) {
    switch (event) {
      case GossipEvent.Rejected rejected when rejected.reason() == Rejection.OVERSIZED_MESSAGE ->
          oversizedMessages.incrementAndGet();
      case GossipEvent.WatchingOrderer watch when watch.watching() -> watching.add(watch.channel());
      case GossipEvent.WatchingOrderer watch -> watching.remove(watch.channel());
      default -> {}
    }
  }

  /** Returns the result of the last observation, with at most one entry per channel. */
  public List<Stall> stalls() {
    return stalls;
  }

  /**
   * Examines all channels.
   *
   * @param unusableBlocks one line for each join block that cannot be used
   */
  public void observe(
      List<String> unusableBlocks, List<ChannelLifecycle> channels, NodeView node, Now now) {
    Map<ChannelId, Heights> heights = new HashMap<>();
    node.channels().forEach(view -> heights.put(view.channel(), Heights.of(view)));
    watches.keySet().retainAll(Set.copyOf(channels));
    List<Stall> current = new ArrayList<>();
    if (!unusableBlocks.isEmpty()) {
      int others = unusableBlocks.size() - 1;
      String more = others == 0 ? "" : " (and " + others + " more, which the log lists)";
      current.add(new Stall(null, 0, Cause.JOIN_BLOCK_UNUSABLE, unusableBlocks.getFirst() + more));
    }
    for (ChannelLifecycle channel : channels) {
      ChannelId name = channel.joinBlock().channel();
      watches
          .computeIfAbsent(channel, first -> new Watch(first, now))
          .observe(heights.getOrDefault(name, new Heights(name, 0, 0, List.of())), node, now)
          .ifPresent(current::add);
    }
    current.sort(Comparator.comparing(Stall::channelName));
    logChanges(current);
    stalls = List.copyOf(current);
  }

  private void logChanges(List<Stall> current) {
    Map<String, Cause> before = new TreeMap<>();
    stalls.forEach(stall -> before.put(stall.channelName(), stall.cause()));
    for (Stall stall : current) {
      if (before.remove(stall.channelName()) != stall.cause()) {
        LOG.warn("not ready: {}", stall.describe());
      }
    }
    before.forEach((channel, cause) ->
        LOG.info(
            "resolved: {}", channel.isEmpty() ? cause : cause + " in channel '" + channel + "'"));
  }

  /** The observations of one channel. */
  private final class Watch {
    private final ChannelLifecycle lifecycle;

    /** The snapshot that is being examined. */
    private ChannelSnapshot channel;

    private CompletableFuture<Void> ping = CompletableFuture.completedFuture(null);
    private long height;

    /** The last time that the ledger grew or had no {@linkplain #obstacle obstacle}. */
    private long healthyNanos;

    /** The last time that the ledger grew or the channel's loop had answered its ping. */
    private long responsiveNanos;

    /** The number of oversized messages when the ledger last grew or lacked no block. */
    private long oversizedBefore = oversizedMessages.get();

    Watch(ChannelLifecycle lifecycle, Now now) {
      this.lifecycle = lifecycle;
      this.channel = lifecycle.snapshot();
      this.healthyNanos = now.elapsedNanos();
      this.responsiveNanos = now.elapsedNanos();
    }

    Optional<Stall> observe(Heights heights, NodeView node, Now now) {
      channel = lifecycle.snapshot();
      long before = height;
      // The committer counts a block that it has failed to store; the node does not.
      height = channel.isAdmitted() ? heights.ledger() : channel.position().height();
      if (height != before || !isBelow(height, higher(heights.proven(), heights.highestClaim()))) {
        oversizedBefore = oversizedMessages.get();
      }
      Optional<Stall> obstacle = obstacle(heights, node, now);
      if (height != before || obstacle.isEmpty()) {
        healthyNanos = now.elapsedNanos();
      }
      if (height != before || ping.isDone()) {
        responsiveNanos = now.elapsedNanos();
      }
      if (ping.isDone()) {
        ping = lifecycle.ping().toCompletableFuture();
      }
      return failure()
          .or(() -> missingBlock(heights))
          .or(() -> hungLoop(now))
          .or(() -> obstacle.filter(lasting -> now.hasPassed(GRACE_PERIOD, healthyNanos)));
    }

    /** Returns a condition that stops the channel at once. */
    private Optional<Stall> failure() {
      Throwable failure = channel.failure().orElse(null);
      if (failure != null) {
        return stall(
            channel.hasRejectedBlock() ? Cause.BLOCK_REJECTED : Cause.CANNOT_STORE,
            String.valueOf(failure.getMessage()));
      }
      String unstored = channel.storageProblem();
      if (!unstored.isEmpty()) {
        return stall(
            Cause.CANNOT_STORE,
            unstored + "; fix this and restart the node, or set hearsay.ledger to off");
      }
      if (!channel.isAdmitted()) {
        return stall(
            Cause.NOT_A_MEMBER,
            "its configuration does not accept this node's organization or certificate; wait for a"
                + " block that does, join with a newer block, or run 'hearsay channel leave'");
      }
      return channel
          .delivery()
          .filter(orderers -> !orderers.problem().isEmpty())
          .filter(orderers -> orderers.ends().containsKey(DeliveryEnd.BLOCK_TOO_LARGE))
          .flatMap(
              orderers -> ordererStall(Cause.BLOCK_TOO_LARGE, orderers.problem(), SIZE_ADVICE));
    }

    /**
     * Returns the block that the ledger has been waiting for. The heights that a minority of the
     * peers report may be false, so they are not enough evidence that the block exists.
     */
    private Optional<Stall> missingBlock(Heights heights) {
      String waiting = channel.waiting();
      if (waiting.isEmpty()) {
        return Optional.empty();
      }
      if (oversizedMessages.get() != oversizedBefore) {
        return stall(
            Cause.BLOCK_TOO_LARGE,
            "block %s has not arrived, and peers are sending messages that are too large%s"
                .formatted(Long.toUnsignedString(height), SIZE_ADVICE));
      }
      return isBelow(height, higher(heights.proven(), heights.majorityClaim()))
          ? stall(Cause.BLOCK_MISSING, waiting)
          : Optional.empty();
    }

    /** A short wait is normal, for example for a remote signer or a slow disk. */
    private Optional<Stall> hungLoop(Now now) {
      return now.hasPassed(GRACE_PERIOD, responsiveNanos)
          ? stall(Cause.CANNOT_STORE, "the ledger is not responding; check the disk")
          : Optional.empty();
    }

    /** Returns a condition that prevents blocks from arriving, but is often temporary. */
    private Optional<Stall> obstacle(Heights heights, NodeView node, Now now) {
      if (channel.isSetToFetch()) {
        return obstacleOfFetcher(heights, now);
      }
      // Without orderers, blocks are published by hand. A node that is all alone is not stalled
      // either, because the first node of a network must be able to become ready.
      return channel.hasOrderers() && heights.claims().isEmpty() && !node.alive().isEmpty()
          ? stall(
              Cause.NO_PEERS,
              "none of the node's peers is in it, and the node is not a leader; join another peer"
                  + " to it, or set peer.gossip.useLeaderElection to true")
          : Optional.empty();
    }

    /** A node that may lead needs an orderer, or a live peer that has won the election. */
    private Optional<Stall> obstacleOfFetcher(Heights heights, Now now) {
      if (!channel.hasOrderers()) {
        return stall(
            Cause.NO_ORDERER,
            "its configuration has no orderer's address; add one, or set peer.gossip.orgLeader and"
                + " peer.gossip.useLeaderElection to false");
      }
      Optional<DeliveryView> delivery = channel.delivery();
      if (delivery.isPresent() && !delivery.get().problem().isEmpty()) {
        return ordererStall(Cause.NO_ORDERER, delivery.get().problem(), /* advice= */ "");
      }
      boolean followsLeader = !channel.isCandidate() && !heights.claims().isEmpty();
      if (delivery.isEmpty() && (followsLeader || watching.contains(heights.channel()))) {
        return Optional.empty();
      }
      if (channel.hasGivenUp(now)) {
        return stall(
            Cause.NO_ORDERER,
            "the node has stepped down as the leader because no orderer served it, and no peer has"
                + " taken over");
      }
      return delivery.isEmpty()
          ? stall(Cause.NO_ORDERER, "no leader has been elected")
          : Optional.empty();
    }

    /** The problem may quote the orderer, or a proxy in front of it. */
    private Optional<Stall> ordererStall(Cause cause, String problem, String advice) {
      return Optional.of(
          new Stall(
              channel.channel(),
              height,
              cause,
              PrintableText.of(problem + advice),
              PrintableText.of(channel.ordererOutage() + advice)));
    }

    private Optional<Stall> stall(Cause cause, String detail) {
      return Optional.of(new Stall(channel.channel(), height, cause, PrintableText.of(detail)));
    }
  }
}
