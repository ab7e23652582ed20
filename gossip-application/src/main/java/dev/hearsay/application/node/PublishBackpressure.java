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
 * Slows publishers down: a publisher gets the reply to {@code gossip} only when few enough blocks
 * wait to be pushed. The number of waiting publishers is limited; further ones are rejected.
 *
 * <p>Slow peers slow publishers down, but peers that read nothing do not stop them: blocks that
 * have not moved for a while do not count until they move again. A large block moves only when all
 * of it is sent, so it gets more time. Owned by the node loop.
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
   * @param unpushed the blocks that wait in the push buffer and in the send queues
   * @param unsplit the blocks that wait to be sent in parts; they have timeouts of their own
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

  /** Whether one more publisher may wait; if not, it is rejected. */
  boolean admits(long ticket) {
    if (waiting.size() < settings.maxWaitingPublishers()) {
      return true;
    }
    outputs.accept(new Output.Replied(ticket, new Reply.TooManyWaiting(waiting.size())));
    return false;
  }

  /**
   * Makes the publisher of a message wait. Called after the message was stored and added to the
   * push buffer.
   */
  void published(long ticket) {
    if (waiting.isEmpty()) {
      movedNanos = now.get().elapsedNanos();
    }
    waiting.add(ticket);
  }

  /**
   * Replies to publishers in the order of their calls, while few enough blocks wait. Called at the
   * end of each step.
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
