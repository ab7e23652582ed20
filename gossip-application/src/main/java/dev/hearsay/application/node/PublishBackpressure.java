// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Applies backpressure to publishers. A publisher receives the reply to {@code gossip} only when
 * the backlog of blocks to push is small enough. The number of waiting publishers is limited, and
 * additional publishers are rejected.
 *
 * <p>A slow peer slows publishers down, but a peer that stops reading cannot hold them up
 * indefinitely: blocks that have made no progress for a while are excluded from the backlog until
 * they move again. A large block is allowed more time, because its progress is visible only once it
 * has been sent completely. This object is owned by the node loop.
 */
final class PublishBackpressure {

  private static final Duration STUCK_AFTER = Duration.ofSeconds(2);

  private final ServiceSettings settings;
  private final Supplier<Load> unpushed;
  private final Supplier<Load> unsplit;
  private final Supplier<Now> now;
  private final Consumer<Output> outputs;
  private final Queue<Long> waiting = new ArrayDeque<>();
  private Load seen = Load.NONE;
  private Load stuck = Load.NONE;
  private long movedNanos;

  /**
   * Creates the backpressure state for one node.
   *
   * @param unpushed the blocks waiting in the push buffer and in the send queues
   * @param unsplit the blocks waiting to be sent in parts, which have their own timeouts
   * @param now the time of the current step
   */
  PublishBackpressure(
      ServiceSettings settings,
      Supplier<Load> unpushed,
      Supplier<Load> unsplit,
      Supplier<Now> now,
      Consumer<Output> outputs) {
    this.settings = settings;
    this.unpushed = unpushed;
    this.unsplit = unsplit;
    this.now = now;
    this.outputs = outputs;
  }

  /** Returns whether another publisher may wait, and rejects the publisher if not. */
  boolean admits(long ticket) {
    if (waiting.size() < settings.maxWaitingPublishers()) {
      return true;
    }
    outputs.accept(new Output.Replied(ticket, new Reply.TooManyWaiting(waiting.size())));
    return false;
  }

  /**
   * Queues the publisher of a message. Called after the message has been stored and added to the
   * push buffer.
   */
  void published(long ticket) {
    if (waiting.isEmpty()) {
      movedNanos = now.get().elapsedNanos();
    }
    waiting.add(ticket);
  }

  /**
   * Replies to waiting publishers in call order, as long as the backlog is small enough. Called at
   * the end of each step.
   */
  void release() {
    if (!waiting.isEmpty()) {
      detectStuckBlocks(unpushed.get());
    }
    while (!waiting.isEmpty()
        && unpushed.get().minus(stuck).plus(unsplit.get()).isWithin(settings.unpushed())) {
      outputs.accept(new Output.Replied(waiting.remove(), new Reply.Done()));
    }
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
