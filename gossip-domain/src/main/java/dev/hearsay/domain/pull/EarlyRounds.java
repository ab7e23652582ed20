// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * Schedules extra pull rounds.
 *
 * <p>There is a minimum gap between the starts of two rounds. An extra round that does not fetch
 * anything doubles the gap, up to the pull interval, so that peers cannot use false claims to make
 * a node pull continuously. A successful round resets the gap.
 */
final class EarlyRounds {

  private final PullSettings settings;
  private final Scheduler<PullTimer> timers;
  private Duration gap;
  private long lastBeginNanos;
  private boolean everBegun;
  private boolean requested;
  private boolean scheduled;
  private long scheduledNanos;
  private boolean runsEarly;
  private boolean successful;

  EarlyRounds(PullSettings settings, Scheduler<PullTimer> timers) {
    this.settings = settings;
    this.timers = timers;
    this.gap = settings.earlyRoundGap();
  }

  /** Requests an extra round. */
  void request() {
    requested = true;
  }

  /** Requests an extra round, and resets the minimum gap between rounds. */
  void requestUrgently() {
    requested = true;
    gap = settings.earlyRoundGap();
  }

  /** Sets the timer for a requested round. Called only while no round is running. */
  void schedule(Now now) {
    Duration wait = wait(now);
    long dueNanos = now.elapsedNanos() + wait.toNanos();
    if (requested && (!scheduled || dueNanos - scheduledNanos < 0)) {
      scheduled = true;
      scheduledNanos = dueNanos;
      timers.schedule(wait, new PullTimer.Early());
    }
  }

  private Duration wait(Now now) {
    Duration left = everBegun ? gap.minus(now.since(lastBeginNanos)) : Duration.ZERO;
    return left.isNegative() ? Duration.ZERO : left;
  }

  /**
   * Handles the timer, and returns whether a requested round may start now. If the round has to
   * wait because another round started in the meantime, the caller sets the timer again.
   */
  boolean due(Now now) {
    scheduled = scheduled && now.elapsedNanos() - scheduledNanos < 0;
    return requested && wait(now).isZero();
  }

  /** Records the start of a round. */
  void roundBegan(boolean early, Now now) {
    everBegun = true;
    lastBeginNanos = now.elapsedNanos();
    requested = false;
    runsEarly = early;
    successful = false;
  }

  /** Records that the current round fetched an item. */
  void successful() {
    successful = true;
    gap = settings.earlyRoundGap();
  }

  /** Records the end of a round. */
  void roundEnded() {
    if (runsEarly && !successful) {
      Duration doubled = gap.multipliedBy(2);
      gap = doubled.compareTo(settings.pullInterval()) < 0 ? doubled : settings.pullInterval();
    }
    runsEarly = false;
  }
}
