// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * A detector for pauses of the whole process. It concludes that the process was paused when a
 * periodic check runs much later than scheduled.
 *
 * <p>Messages that arrived during the pause may still be unread, so a member's silence proves
 * nothing until the next check.
 */
final class PauseDetector {

  private static final int INTERVALS_TOLERATED = 3;

  private final Duration tolerated;
  private boolean started;
  private long lastNanos;
  private long resumedNanos;

  /** Creates a detector that expects one check per {@code interval}. */
  PauseDetector(Duration interval) {
    tolerated = interval.multipliedBy(INTERVALS_TOLERATED);
  }

  /** Returns whether more than three intervals have passed since the last recorded check. */
  boolean isOverdue(Now now) {
    return started && now.since(lastNanos).compareTo(tolerated) > 0;
  }

  /** Records that the periodic check is running. Any pause is considered over at this point. */
  void recordCheck(Now now) {
    if (!started || isOverdue(now)) {
      resumedNanos = now.elapsedNanos();
    }
    lastNanos = now.elapsedNanos();
    started = true;
  }

  /** Returns how long checks have been running on time, or zero while a check is overdue. */
  Duration timeSincePause(Now now) {
    return started && !isOverdue(now) ? now.since(resumedNanos) : Duration.ZERO;
  }
}
