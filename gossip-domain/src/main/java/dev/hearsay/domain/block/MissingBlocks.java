// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;
import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.port.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which blocks are missing, and when it is time to fetch them. It keeps the heights that
 * peers claim and those that are overdue; {@link dev.hearsay.domain.block} shows all heights on one
 * line.
 *
 * <p>A gap below a delivered block proves that a block is missing; the height that a peer publishes
 * is only a claim. Both become overdue after {@code gapPatience} only, because several pushes may
 * be under way, and count if the block is still missing then and not in verification. A claim may
 * be false, so it triggers an ordinary round of the pull. A proof triggers an urgent one, once for
 * each gap.
 */
final class MissingBlocks {

  /** Many more than a push or a pull among Fabric's peers may be late. */
  static final int FAR = 100;

  /** How urgently missing blocks are to be pulled. */
  enum Need {
    /** Nothing is missing, or it is under way. */
    NONE,
    /** A peer claims that something is missing, or it was requested before. */
    SOON,
    /** A block is certainly missing, and was not requested yet. */
    URGENT
  }

  /**
   * What is missing after a wait.
   *
   * @param isFarBehind whether the lowest gap is too long for the pull
   */
  record Due(Need need, boolean isFarBehind) {}

  /** The heights at the beginning of a wait. */
  private record Heights(long delivered, long proven, long claimedOrProven) {}

  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final LongPredicate comesInParts;
  private final Supplier<Duration> gapTimeout;
  private final Scheduler<BlockTimer> timers;

  /** The greatest height that a peer of the own organization has published. */
  private long claimed;

  /** The greatest height that a peer of another organization has published. */
  private long claimedByOtherOrg;

  /** The greatest height that was claimed or proven before a wait that is over. */
  private long overdue;

  /** The same for proven heights alone: the gaps below have had their urgent round. */
  private long overdueProven;

  /** Null unless the timer runs. */
  private @Nullable Heights waitingSince;

  /**
   * Nothing is missing yet.
   *
   * @param comesInParts whether a block is arriving in parts, which counts like being verified
   * @param gapTimeout how long a push may take
   * @param timers bring {@link BlockTimer.GapDue} back to {@link #gapDue}
   */
  MissingBlocks(
      DeliveredBlocks delivered,
      PendingBlocks pending,
      LongPredicate comesInParts,
      Supplier<Duration> gapTimeout,
      Scheduler<BlockTimer> timers) {
    this.delivered = delivered;
    this.pending = pending;
    this.comesInParts = comesInParts;
    this.gapTimeout = gapTimeout;
    this.timers = timers;
  }

  // ---- claims

  /** A peer of the own organization publishes this ledger height. */
  void heightClaimed(long height) {
    claimed = higher(claimed, height);
    check();
  }

  /**
   * A peer of another organization publishes this ledger height. That starts no pull, since it
   * offers nothing to this node, but it returns ranges.
   */
  void heightClaimedByOtherOrg(long height) {
    claimedByOtherOrg = higher(claimedByOtherOrg, height);
    check();
  }

  private long claimedOrProven() {
    return higher(claimed, delivered.proven());
  }

  // ---- waiting for pushes

  /** Begins to wait if something is missing, unless the timer runs already. */
  void check() {
    long height = delivered.height();
    if (waitingSince == null
        && (isBelow(height, claimedOrProven()) || isFarBelow(height, claimedByOtherOrg))) {
      waitingSince = new Heights(height, delivered.proven(), claimedOrProven());
      timers.schedule(gapTimeout.get(), new BlockTimer.GapDue());
    }
  }

  /**
   * The wait is over: what was missing at its beginning is overdue. What has become known since
   * gets a wait of its own.
   */
  Due gapDue() {
    Heights before = requireNonNull(waitingSince, "no timer was set");
    waitingSince = null;
    Need need = needBelow(before);
    overdueProven = higher(overdueProven, before.proven());
    overdue = higher(overdue, before.claimedOrProven());
    if (isBelow(before.claimedOrProven(), claimedOrProven())
        || isBelow(before.proven(), delivered.proven())) {
      check();
    }
    boolean isStuck = before.delivered() == delivered.height();
    boolean waitsForMore = waitingSince != null;
    return new Due(need, (isStuck || waitsForMore) && isLowestGapLong());
  }

  private Need needBelow(Heights before) {
    if (isMissing(overdueProven, before.proven())) {
      return Need.URGENT;
    }
    return isMissing(0, before.claimedOrProven()) ? Need.SOON : Need.NONE;
  }

  /** Whether far more is missing than pushes can be late. */
  boolean isLowestGapLong() {
    long height = delivered.height();
    return missingFrom(height)
        .filter(gap -> gap.from() == height && isFarBelow(height, gap.to()))
        .isPresent();
  }

  private static boolean isFarBelow(long height, long other) {
    return isBelow(height + FAR, other);
  }

  // ---- what is to be fetched

  /** Whether an overdue block is neither delivered nor in verification. */
  boolean isOverdue() {
    return isMissing(0, overdue);
  }

  /** Ranges are requested below this height. Other organizations push nothing to wait for. */
  private long overdueOrClaimedByOtherOrg() {
    return higher(overdue, claimedByOtherOrg);
  }

  /** Whether there is a range to request, or will be if a verification fails. */
  boolean isAnyRangeUndelivered() {
    return isBelow(delivered.height(), overdueOrClaimedByOtherOrg());
  }

  /** The lowest range to request from a number on, without what is in verification. */
  Optional<BlockRange> missingFrom(long number) {
    long bound = overdueOrClaimedByOtherOrg();
    long from = firstMissingFrom(number, bound);
    if (!isBelow(from, bound)) {
      return Optional.empty();
    }
    long end = delivered.firstAbove(from).orElse(bound);
    return Optional.of(new BlockRange(from, lower(end, pending.firstAbove(from).orElse(end))));
  }

  /** Whether a number in the range is neither delivered nor being verified. */
  private boolean isMissing(long from, long to) {
    return isBelow(firstMissingFrom(from, to), to);
  }

  /** The lowest number that is neither delivered nor being verified, if it is below a bound. */
  private long firstMissingFrom(long from, long bound) {
    long number = delivered.firstMissingFrom(from);
    while (isBelow(number, bound) && (pending.contains(number) || comesInParts.test(number))) {
      number = delivered.firstMissingFrom(number + 1);
    }
    return number;
  }
}
