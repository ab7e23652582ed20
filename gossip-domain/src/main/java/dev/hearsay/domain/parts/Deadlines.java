// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;

/**
 * Decides when the missing parts of a block are late, and when to give up on the block.
 *
 * <p>Bandwidth is neither configured nor measured. Instead, the relays, each of which forwards one
 * share of the parts, are compared with each other. The baseline is the time from the arrival of
 * the first part until half of the shares are complete. After that, the remaining shares are late
 * if:
 *
 * <ul>
 *   <li>no part arrives for 40% of the baseline, which indicates a dead or malicious relay ({@code
 *       RecoveryScenario.PARTS_WITH_FROZEN_RELAY}); or
 *   <li>they are still incomplete after another 70% of the baseline, which indicates a slow relay
 *       ({@code RecoveryScenario.PARTS_WITH_SLOW_RELAY}).
 * </ul>
 *
 * <p>Until there is a baseline, parts are considered late after {@link Layout#longestGap} has
 * elapsed. Time in which this node could not read its input {@linkplain #postpone does not count}.
 *
 * <p>The baseline is at least 250 ms, so a member always tolerates 100 ms of silence. Both limits
 * triple after each request. After three of the longest gaps without a part, the member gives up
 * and fetches the whole block.
 */
final class Deadlines {
  /** A member gives up on a block after this many of its longest gaps without a part. */
  static final int GAPS_BEFORE_GIVING_UP = 3;

  /**
   * The minimum baseline. Scheduling and network delays would make a shorter one meaningless. With
   * a shorter one, members would request parts that are merely in transit. See {@code
   * SpreadingTest}.
   */
  private static final long MIN_BASELINE_NANOS = Duration.ofMillis(250).toNanos();

  private static final int SILENT_PERCENT = 40;
  private static final int SLOW_PERCENT = 70;
  private static final int BACKOFF_FACTOR = 3;
  private static final int MAX_BACKOFF = 250;

  private final Duration longestGap;
  private long firstPartNanos;

  /** The baseline, or 0 until half of the shares are complete. */
  private long baselineNanos;

  private long slowSinceNanos;
  private long silentSinceNanos;

  /** The factor by which earlier requests have extended the allowances. */
  private int backoff = 1;

  private long expirationNanos;
  private long progressNanos;

  Deadlines(Layout layout, Now now) {
    this.longestGap = layout.longestGap();
    this.silentSinceNanos = now.elapsedNanos();
    this.progressNanos = now.elapsedNanos();
    this.expirationNanos = latestExpirationNanos(now);
  }

  private long latestExpirationNanos(Now now) {
    return now.elapsedNanos() + GAPS_BEFORE_GIVING_UP * longestGap.toNanos();
  }

  // ---- progress

  void firstPartArrived(Now now) {
    firstPartNanos = now.elapsedNanos();
  }

  void halfOfSharesArrived(Now now) {
    baselineNanos = Math.max(MIN_BASELINE_NANOS, now.elapsedNanos() - firstPartNanos);
    slowSinceNanos = now.elapsedNanos();
  }

  void partArrived(int bytes, Now now) {
    postponeGivingUp(bytes, now);
    silentSinceNanos = now.elapsedNanos();
  }

  /**
   * Extends the deadlines, because this block may be queued behind an earlier block from the same
   * source. Otherwise, a member would report a working relay that is still sending the earlier
   * block. See {@code RecoveryScenario.PART_STREAM_ON_UNEVEN_LINKS}.
   */
  void partOfEarlierBlockArrived(int bytes, Now now) {
    partArrived(bytes, now);
    slowSinceNanos = now.elapsedNanos();
  }

  /**
   * Postpones the block's expiration when a part arrives, but only by the time that a slow link
   * needs to carry that part. A trickle of parts therefore cannot keep an incomplete block from
   * expiring.
   */
  private void postponeGivingUp(int bytes, Now now) {
    progressNanos = now.elapsedNanos();
    expirationNanos =
        Math.min(expirationNanos + SlowLink.timeFor(bytes).toNanos(), latestExpirationNanos(now));
  }

  /**
   * Moves all deadlines by a time in which this node was paused or behind with its input. That
   * input may contain the missing parts. Without this, an overloaded node would request them again,
   * and add to its own load. See {@code RecoveryScenario.OVERLOAD}.
   */
  void postpone(long nanos, Now now) {
    silentSinceNanos = Math.min(silentSinceNanos + nanos, now.elapsedNanos());
    slowSinceNanos = Math.min(slowSinceNanos + nanos, now.elapsedNanos());
    progressNanos = Math.min(progressNanos + nanos, now.elapsedNanos());
    expirationNanos = Math.min(expirationNanos + nanos, latestExpirationNanos(now));
  }

  /**
   * Records that the missing parts were requested, and backs off before the next request. The
   * resent parts may queue behind other blocks, and an early request would make the source send
   * them twice. See {@code RecoveryScenario.PART_STREAM_WITH_FROZEN_RELAY}.
   */
  void requested(Now now) {
    silentSinceNanos = now.elapsedNanos();
    slowSinceNanos = now.elapsedNanos();
    if (baselineNanos > 0) {
      backoff = Math.min(BACKOFF_FACTOR * backoff, MAX_BACKOFF);
    }
  }

  // ---- queries

  /** Returns whether it is time to request the missing parts. */
  boolean isLate(Now now) {
    long onePercent = baselineNanos / 100 * backoff;
    boolean isSilent = now.elapsedNanos() - silentSinceNanos >= onePercent * SILENT_PERCENT;
    boolean isSlow = now.elapsedNanos() - slowSinceNanos >= onePercent * SLOW_PERCENT;
    return now.hasPassed(longestGap, silentSinceNanos)
        || (baselineNanos > 0 && (isSilent || isSlow));
  }

  /** Returns whether the parts have paused for longer than a slow link can explain. */
  boolean hasStalled(Now now) {
    return now.hasPassed(longestGap, progressNanos) || hasExpired(now);
  }

  boolean hasExpired(Now now) {
    return now.elapsedNanos() >= expirationNanos;
  }
}
