// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.missing;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;
import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.state.BlockCarrier;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.PendingBlocks;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which blocks are missing and when to fetch them. It tracks the heights that peers claim
 * and the height below which missing blocks are overdue. See {@link dev.hearsay.domain.block} for a
 * diagram of all heights.
 *
 * <p>A gap below a delivered block proves that a block is missing, whereas a height published by a
 * peer is only a claim. In both cases, pushes may still be in transit, so a block becomes overdue
 * only if it is neither delivered nor being verified after a wait of at least {@code gapTimeout}. A
 * claim may be false, so it triggers only a regular pull round. A gap triggers an urgent round, but
 * each gap does so only once.
 */
public final class MissingBlocks {

  /** How urgently missing blocks need to be pulled. */
  public enum Need {
    /** No block is missing, or all missing blocks are in transit. */
    NONE,
    /**
     * A block is missing only according to a peer's claim, or a missing block has already been
     * requested.
     */
    SOON,
    /**
     * A block is known to be missing and has not been requested yet. A regular round might start
     * only after a pause, during which the gap holds up the ledger. See {@code MissingBlocksTest}.
     */
    URGENT
  }

  /**
   * The state of the missing blocks at the end of a waiting period.
   *
   * @param isFarBehind whether the lowest gap is too long to close by pull
   */
  public record Due(Need need, boolean isFarBehind) {}

  /** The heights at the start of a waiting period. */
  private record Heights(long proven, long claimedOrProven) {}

  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final Supplier<BlockCarrier> carrier;
  private final BlockRequests requests;
  private final LargePushDetector largePushes;
  private final Supplier<Duration> gapTimeout;
  private final Scheduler<BlockTimer> timers;

  /** The greatest height published by a peer in the local organization. */
  private long claimed;

  /** The greatest height published by a peer in another organization. */
  private long claimedByOtherOrg;

  /** The greatest claimed or proven height whose waiting period has ended. */
  private long overdue;

  /**
   * The greatest proven height whose waiting period has ended. Gaps below it have already triggered
   * an urgent pull round.
   */
  private long overdueProven;

  /** The heights when the timer was started, or null if it is not running. */
  private @Nullable Heights waitingSince;

  /**
   * Creates an instance with no missing blocks.
   *
   * @param gapTimeout how long to wait for a push. The resulting {@link BlockTimer.GapDue} timer
   *     must be routed to {@link #gapDue}
   */
  public MissingBlocks(
      BlockContext context,
      BlockRequests requests,
      LargePushDetector largePushes,
      Supplier<Duration> gapTimeout) {
    this.delivered = context.delivered();
    this.pending = context.pending();
    this.carrier = () -> context.extension().carrier();
    this.requests = requests;
    this.largePushes = largePushes;
    this.gapTimeout = gapTimeout;
    this.timers = context.services().timers();
  }

  // ---- claims

  /** Records a ledger height published by a peer in the local organization. */
  public void heightClaimed(long height) {
    claimed = higher(claimed, height);
    check();
  }

  /**
   * Records a ledger height published by a peer in another organization. This does not trigger a
   * pull, because this node cannot pull blocks from such a peer. The peer does answer range
   * requests, however.
   */
  public void heightClaimedByOtherOrg(long height) {
    claimedByOtherOrg = higher(claimedByOtherOrg, height);
    check();
  }

  private long claimedOrProven() {
    return higher(claimed, delivered.proven());
  }

  // ---- waiting for pushes

  /** Starts a waiting period if a block is missing and the timer is not already running. */
  public void check() {
    long height = delivered.height();
    if (waitingSince == null
        && (isBelow(height, claimedOrProven()) || isFarBelow(height, claimedByOtherOrg))) {
      waitingSince = new Heights(delivered.proven(), claimedOrProven());
      timers.schedule(gapTimeout.get(), new BlockTimer.GapDue());
    }
  }

  /**
   * Ends the waiting period. Blocks that were missing when the period began are now overdue. Blocks
   * found to be missing since then get their own waiting period.
   */
  public Due gapDue() {
    Heights before = requireNonNull(waitingSince, "no timer was set");
    waitingSince = null;
    Need need = needBelow(before);
    overdueProven = higher(overdueProven, before.proven());
    overdue = higher(overdue, before.claimedOrProven());
    if (isBelow(before.claimedOrProven(), claimedOrProven())
        || isBelow(before.proven(), delivered.proven())) {
      check();
    }
    return new Due(need, isLowestGapLong());
  }

  /** Makes the missing blocks below a height overdue, without a waiting period. */
  public void markOverdue(long height) {
    overdue = higher(overdue, height);
  }

  private Need needBelow(Heights before) {
    if (isMissing(overdueProven, before.proven())) {
      return Need.URGENT;
    }
    return isMissing(0, before.claimedOrProven()) ? Need.SOON : Need.NONE;
  }

  /**
   * Returns whether the lowest gap is far too long to be explained by late pushes. Such a gap goes
   * to state transfer immediately, because pull would fetch only a few recent blocks per round. See
   * {@code RecoveryScenario.BEHIND_FROZEN_PEER}.
   */
  private boolean isLowestGapLong() {
    long height = delivered.height();
    return missingFrom(height)
        .filter(gap -> gap.from() == height && isFarBelow(height, gap.to()))
        .isPresent();
  }

  /** Returns whether the distance between two heights is too great to close by pull. */
  public static boolean isFarBelow(long height, long other) {
    return isBelow(height + DeliveredBlocks.FAR, other);
  }

  // ---- blocks that are on their way

  /**
   * Returns how far gossip has come with a block.
   *
   * @param expectsPush whether the block is known to exist, and peers may be pushing it
   */
  public Arrival arrivalOf(long number, boolean expectsPush, Now now) {
    if (delivered.isPast(number)) {
      return Arrival.PAST;
    }
    if (carrier.get().isArriving(number, now)
        || requests.isArriving(number, now)
        || pending.containsExpected(number)) {
      return Arrival.ARRIVING;
    }
    if (expectsPush && awaitsPush(number, now)) {
      return largePushes.isReceiving(now) ? Arrival.ARRIVING : Arrival.AWAITED;
    }
    return Arrival.MISSING;
  }

  /**
   * Returns whether a block that is known to exist may still be pushed in one piece. A node that is
   * far behind does not wait. Its missing blocks were pushed long ago, so waiting would only slow
   * down its catch-up. See {@code StateTransferTest}.
   */
  private boolean awaitsPush(long number, Now now) {
    return largePushes.await(number, now) && !isLowestGapLong();
  }

  /**
   * Returns whether a block is not worth requesting, because it is {@linkplain #arrivalOf arriving}
   * or its sender still has time to start. A pushed copy that is being verified does not count,
   * because any peer can push a forged one.
   */
  public boolean isInTransit(long number, Now now) {
    return pending.containsExpected(number)
        || isBehindCarrier(number)
        || requests.timeLeft(number, now).isPositive()
        || awaitsPush(number, now);
  }

  /**
   * Returns whether this block or an earlier one is arriving through the {@link BlockCarrier}.
   * Blocks are pushed in order, so a node that is still reading an earlier block may not have seen
   * this block's announcement yet. Requesting the block would get a slow node a second copy. See
   * {@code RecoveryScenario.SLOW_FOLLOWER}.
   */
  private boolean isBehindCarrier(long number) {
    return carrier.get().firstInTransit().filter(first -> !isBelow(number, first)).isPresent();
  }

  // ---- blocks to fetch

  /** Returns whether any overdue block is neither delivered nor being verified. */
  public boolean isOverdue() {
    return isMissing(0, overdue);
  }

  /**
   * Returns the height below which ranges are requested. Heights claimed by peers in other
   * organizations do not need a waiting period, because those peers do not push blocks to this
   * node.
   */
  private long overdueOrClaimedByOtherOrg() {
    return higher(overdue, claimedByOtherOrg);
  }

  /**
   * Returns whether there is a range to request, or whether there would be one if a pending
   * verification failed.
   */
  public boolean isAnyRangeUndelivered() {
    return isBelow(delivered.height(), overdueOrClaimedByOtherOrg());
  }

  /**
   * Returns the lowest range to request that starts at or above the given number. Blocks that are
   * being verified are excluded.
   */
  public Optional<BlockRange> missingFrom(long number) {
    long bound = overdueOrClaimedByOtherOrg();
    long from = firstMissingFrom(number, bound);
    if (!isBelow(from, bound)) {
      return Optional.empty();
    }
    long end = delivered.firstAbove(from).orElse(bound);
    return Optional.of(new BlockRange(from, lower(end, pending.firstAbove(from).orElse(end))));
  }

  /** Returns whether any block in the range is neither delivered nor being verified. */
  private boolean isMissing(long from, long to) {
    return isBelow(firstMissingFrom(from, to), to);
  }

  /**
   * Returns the lowest number that is not delivered, being verified, or {@linkplain
   * #isBehindCarrier on its way}. The search stops at {@code bound}.
   */
  private long firstMissingFrom(long from, long bound) {
    long number = delivered.firstMissingFrom(from);
    while (isBelow(number, bound) && pending.contains(number)) {
      number = delivered.firstMissingFrom(number + 1);
    }
    return isBehindCarrier(number) ? bound : number;
  }
}
