// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.follower;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * Decides when a {@link Follower} forces a stream of blocks to disk. No block is appended during a
 * force, so the slower the disk, the more blocks have to share each force.
 *
 * <p>While blocks keep arriving, the time between two forces is a multiple of the duration of the
 * last force. A block that follows an idle period is forced immediately, and the end of a burst is
 * forced once no block has arrived for the duration of a force.
 */
final class ForceSchedule {
  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();
  private static final int INTERVAL_FACTOR = 8;

  /** Keeps a force that hung for minutes from postponing the next force for even longer. */
  private static final long MAX_COST_NANOS = Duration.ofMillis(500).toNanos();

  private long costNanos;
  private long forcedNanos;
  private long appendedNanos;

  ForceSchedule(Now now) {
    forcedNanos = now.elapsedNanos() - MIN_INTERVAL_NANOS;
    appendedNanos = forcedNanos;
  }

  void appended(Now now) {
    appendedNanos = now.elapsedNanos();
  }

  long appendedNanos() {
    return appendedNanos;
  }

  void forced(long beginNanos, Now now) {
    forcedNanos = now.elapsedNanos();
    costNanos = Math.min(forcedNanos - beginNanos, MAX_COST_NANOS);
  }

  /** Returns the time until the next force, or zero if it is due. */
  Duration untilDue(Now now) {
    long endOfBurst = appendedNanos - forcedNanos + costNanos;
    long interval = Math.max(MIN_INTERVAL_NANOS, Math.min(INTERVAL_FACTOR * costNanos, endOfBurst));
    return Duration.ofNanos(Math.max(0, forcedNanos + interval - now.elapsedNanos()));
  }
}
