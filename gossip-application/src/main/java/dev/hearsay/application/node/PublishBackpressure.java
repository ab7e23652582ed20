// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies backpressure to publishers. A publisher receives the reply to {@code gossip} only when
 * its channel's backlog of blocks to push is small enough, so a congested channel does not hold up
 * the others. The number of waiting publishers is limited, and additional publishers are rejected.
 *
 * <p>The limit on the backlog covers all peers together, so a few peers never reach it. A publisher
 * that runs ahead of its replies would overflow their queues, and therefore also waits while most
 * of the queues are half full. The other half takes the blocks that it has already published.
 *
 * <p>A slow peer slows publishers down, but a peer that stops reading cannot hold them up
 * indefinitely: blocks that have made no progress for a while are excluded from the backlog until
 * they move again. A large block is allowed more time, because its progress is visible only once it
 * has been sent completely. This object is owned by the node loop.
 */
final class PublishBackpressure {

  private static final Duration STUCK_AFTER = Duration.ofSeconds(2);

  private final ServiceSettings settings;
  private final Function<ChannelId, Load> unpushed;
  private final Function<ChannelId, Load> unsplit;
  private final Predicate<ChannelId> isCongested;
  private final Supplier<Now> now;
  private final Consumer<Output> outputs;

  /** The channels that have waiting publishers or unpushed blocks. */
  private final Map<ChannelId, Backlog> backlogs = new LinkedHashMap<>();

  private int waiting;

  private record Publisher(long ticket, boolean runsAhead) {}

  /**
   * Creates the backpressure state for one node.
   *
   * @param unpushed the blocks waiting in the push buffer and in the send queues
   * @param unsplit the blocks waiting to be sent in parts, which have their own timeouts
   * @param isCongested whether most of the peers that get a channel's pushes lack room for blocks
   * @param now the time of the current step
   */
  PublishBackpressure(
      ServiceSettings settings,
      Function<ChannelId, Load> unpushed,
      Function<ChannelId, Load> unsplit,
      Predicate<ChannelId> isCongested,
      Supplier<Now> now,
      Consumer<Output> outputs) {
    this.settings = settings;
    this.unpushed = unpushed;
    this.unsplit = unsplit;
    this.isCongested = isCongested;
    this.now = now;
    this.outputs = outputs;
  }

  /** Returns whether another publisher may wait, and rejects the publisher if not. */
  boolean admitOrReject(long ticket) {
    if (waiting < settings.maxWaitingPublishers()) {
      return true;
    }
    outputs.accept(new Output.Replied(ticket, new Reply.TooManyWaiting(waiting)));
    return false;
  }

  /**
   * Queues the publisher of a message. Called after the message has been stored and added to the
   * push buffer.
   */
  void published(ChannelId channel, long ticket, boolean runsAhead) {
    Backlog backlog = backlogs.computeIfAbsent(channel, Backlog::new);
    if (backlog.publishers.isEmpty()) {
      backlog.movedNanos = now.get().elapsedNanos();
    }
    backlog.publishers.add(new Publisher(ticket, runsAhead));
    waiting++;
  }

  /**
   * Replies to waiting publishers in call order, as long as the backlog is small enough. Called at
   * the end of each step.
   */
  void release() {
    backlogs.values().removeIf(Backlog::release);
  }

  /** The backlog of one channel. */
  private final class Backlog {
    private final ChannelId channel;
    private final Queue<Publisher> publishers = new ArrayDeque<>();
    private Load seen = Load.NONE;
    private Load stuck = Load.NONE;
    private long movedNanos;

    Backlog(ChannelId channel) {
      this.channel = channel;
    }

    /** Releases the publishers if there is room, and returns whether the channel is now idle. */
    boolean release() {
      Load current = unpushed.apply(channel);
      if (!publishers.isEmpty()) {
        detectStuckBlocks(current);
      }
      while (!publishers.isEmpty() && hasRoomFor(publishers.element(), current)) {
        waiting--;
        outputs.accept(new Output.Replied(publishers.remove().ticket(), new Reply.Done()));
      }
      return publishers.isEmpty() && current.items() == 0;
    }

    private boolean hasRoomFor(Publisher publisher, Load current) {
      return current.minus(stuck).plus(unsplit.apply(channel)).isWithin(settings.unpushed())
          && !(publisher.runsAhead() && stuck.items() == 0 && isCongested.test(channel));
    }

    private void detectStuckBlocks(Load current) {
      if (!seen.isWithin(current)) {
        movedNanos = now.get().elapsedNanos();
      }
      seen = current;
      stuck = stuck.isWithin(current) ? stuck : current;
      long blockBytes = current.bytes() / Math.max(1, current.items());
      Duration sending =
          blockBytes < SlowLink.LARGE_BYTES ? Duration.ZERO : SlowLink.timeFor(blockBytes);
      if (now.get().hasPassed(STUCK_AFTER.plus(sending), movedNanos)) {
        stuck = current;
      }
    }
  }
}
