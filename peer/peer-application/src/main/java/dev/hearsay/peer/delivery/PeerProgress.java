// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/** A peer's commit progress, and the time at which to poll the peer again. */
final class PeerProgress {

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

  private long height;
  private long grownNanos;
  private long dueNanos;

  /**
   * The polling interval: roughly the time the peer needs to commit the blocks that it may receive
   * in one burst.
   */
  private Duration pause = SHORTEST_PAUSE;

  PeerProgress(long height, Now now) {
    this.height = height;
    this.grownNanos = now.elapsedNanos();
    this.dueNanos = now.elapsedNanos();
  }

  long height() {
    return height;
  }

  /** Records that the peer has advertised this height or has been shown to have reached it. */
  void reached(long other, Now now) {
    if (isBelow(height, other)) {
      height = other;
      grownNanos = now.elapsedNanos();
    }
  }

  boolean isStalled(Duration duration, Now now) {
    return now.hasPassed(duration, grownNanos);
  }

  /** Returns the time until the next poll, which is zero or negative if a poll is due. */
  Duration untilDue(Now now) {
    return Duration.ofNanos(dueNanos - now.elapsedNanos());
  }

  void asked(Now now) {
    dueNanos = now.elapsedNanos() + ANSWER_TIMEOUT.toNanos();
  }

  /** Records the peer's response. If the peer did not have the block, it is polled less often. */
  void answered(boolean hasBlock, Now now) {
    Duration next = hasBlock ? pause.multipliedBy(7).dividedBy(8) : pause.multipliedBy(2);
    pause = next.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : next;
    pause = pause.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : pause;
    dueNanos = now.elapsedNanos() + pause.toNanos();
  }
}
