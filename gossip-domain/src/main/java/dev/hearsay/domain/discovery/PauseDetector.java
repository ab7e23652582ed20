// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * Detects from a periodic check that is much too late that the whole process was paused.
 *
 * <p>Messages that arrived during the pause may still be unread, so the silence of a member proves
 * nothing until the next check.
 */
final class PauseDetector {

  private static final int INTERVALS_TOLERATED = 3;

  private final Duration tolerated;
  private boolean started;
  private long lastNanos;
  private long resumedNanos;

  /** Expects a check in every {@code interval}. */
  PauseDetector(Duration interval) {
    tolerated = interval.multipliedBy(INTERVALS_TOLERATED);
  }

  /** Whether more than three intervals have passed since the last recorded check. */
  boolean isOverdue(Now now) {
    return started && now.since(lastNanos).compareTo(tolerated) > 0;
  }

  /** Records that the periodic check is running, which ends a pause. */
  void recordCheck(Now now) {
    if (!started || isOverdue(now)) {
      resumedNanos = now.elapsedNanos();
    }
    lastNanos = now.elapsedNanos();
    started = true;
  }

  /** For how long checks have been on time; zero while one is overdue. */
  Duration timeSincePause(Now now) {
    return started && !isOverdue(now) ? now.since(resumedNanos) : Duration.ZERO;
  }
}
