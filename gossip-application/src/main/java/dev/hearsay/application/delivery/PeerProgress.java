// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/** How far a peer has committed, and when to ask it again. */
final class PeerProgress {

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

  private long height;
  private long grownNanos;
  private long dueNanos;

  /** About the time in which it commits the blocks that it may get at once. */
  private Duration pause = SHORTEST_PAUSE;

  PeerProgress(long height, Now now) {
    this.height = height;
    this.grownNanos = now.elapsedNanos();
    this.dueNanos = now.elapsedNanos();
  }

  long height() {
    return height;
  }

  /** It has published, or shown, this height. */
  void reached(long other, Now now) {
    if (isBelow(height, other)) {
      height = other;
      grownNanos = now.elapsedNanos();
    }
  }

  boolean isStalled(Duration duration, Now now) {
    return now.hasPassed(duration, grownNanos);
  }

  /** How long not to ask it; zero or less if it is to be asked. */
  Duration untilDue(Now now) {
    return Duration.ofNanos(dueNanos - now.elapsedNanos());
  }

  void asked(Now now) {
    dueNanos = now.elapsedNanos() + ANSWER_TIMEOUT.toNanos();
  }

  /** It has answered. If it lacked the block, it is asked less often. */
  void answered(boolean hasBlock, Now now) {
    Duration next = hasBlock ? pause.multipliedBy(7).dividedBy(8) : pause.multipliedBy(2);
    pause = next.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : next;
    pause = pause.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : pause;
    dueNanos = now.elapsedNanos() + pause.toNanos();
  }
}
