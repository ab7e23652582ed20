// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import static dev.hearsay.domain.id.BlockNumbers.HIGHEST;
import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.id.BlockNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks which blocks were delivered, so that no block is delivered twice. The state consists of a
 * height below which nothing is missing, and the runs of consecutive delivered numbers above it.
 *
 * <pre>
 *   0 ........ floor .......... height ............... proven
 *     ledger,        delivered         some delivered          none
 *     or skipped                       (runs)
 * </pre>
 *
 * <p>The number of runs depends only on the number of gaps, not on their size, and is normally
 * small. If there are too many runs, the missing blocks below the lowest run are skipped, if
 * skipping is allowed. Block numbers are unsigned. The highest possible number always stays in a
 * run, because no height can be greater than it.
 */
public final class DeliveredBlocks {

  /**
   * The gap length at which a node counts as far behind. Ordinary push and pull delays among Fabric
   * peers cause much shorter gaps.
   */
  public static final int FAR = 100;

  private final int maxRuns;

  /**
   * Maps the first number of each run to its last number. No run starts at {@code height} or
   * directly after another run.
   */
  private final TreeMap<Long, Long> runs = new TreeMap<>(BlockNumbers.ORDER);

  private long floor;
  private long height;
  private long proven;
  private long ledgerHeight;
  private long sharedBelow = HIGHEST;
  private RequiredBlocks required = RequiredBlocks.NONE;
  private boolean awaitsJudgedUpdates;

  /** The range of the known updates that are not in the ledger, unless the ledger has passed it. */
  private long firstUpdate;

  private long lastUpdate;

  public DeliveredBlocks(int maxRuns) {
    this.maxRuns = maxRuns;
  }

  /** Sets which blocks must not be skipped. Initially, any block may be skipped. */
  public void require(RequiredBlocks blocks) {
    required = blocks;
  }

  public RequiredBlocks required() {
    return required;
  }

  /** Returns whether all missing blocks below a number may be skipped. */
  public boolean maySkipTo(long number) {
    return !isBelow(required.from(), number);
  }

  /** Returns the lowest missing number that must not be skipped, or the highest possible number. */
  public long firstRequired() {
    return firstMissingFrom(required.from());
  }

  /** Returns whether there is no room for another gap, and no room can be made by skipping. */
  boolean isFull() {
    return runs.size() >= maxRuns && !maySkipTo(runs.firstKey());
  }

  /** Returns the floor. Every block below it is in the ledger, or was delivered or skipped. */
  public long floor() {
    return floor;
  }

  /** Sets the lowest number that no peer gets, even if it is in the ledger. */
  public void shareBelow(long number) {
    sharedBelow = number;
  }

  /** From now on, shares no block above a configuration update until the ledger has the update. */
  public void awaitJudgedUpdates() {
    awaitsJudgedUpdates = true;
  }

  /**
   * Records the last configuration block that a trusted block names. A configuration block names
   * only itself, so if the block before it is missing, that one may be an update too.
   */
  public void namesConfiguration(long number, long configuration) {
    long last = lower(number, configuration);
    if (!isBelow(last, ledgerHeight)) {
      long first = last == number && isBelow(height, last) && !isPast(last - 1) ? last - 1 : last;
      firstUpdate = isBelow(lastUpdate, ledgerHeight) ? first : lower(firstUpdate, first);
      lastUpdate = higher(lastUpdate, last);
    }
  }

  /**
   * Returns the lowest number that no peer gets yet, or the highest possible number if there is
   * none. Between two known updates, any block that the ledger lacks counts as an update.
   */
  private long sharedBelow() {
    return awaitsJudgedUpdates && !isBelow(lastUpdate, ledgerHeight)
        ? lower(sharedBelow, after(higher(firstUpdate, ledgerHeight)))
        : sharedBelow;
  }

  /** Returns whether a block follows no update that has yet to be judged. */
  public boolean isShared(long number) {
    return sharedBelow() == HIGHEST || isBelow(number, sharedBelow());
  }

  /** Returns the lowest number that may follow a configuration update that is being applied. */
  public long firstAfterUpdate() {
    return awaitsJudgedUpdates ? lower(sharedBelow(), after(height)) : 0;
  }

  /** Returns whether a block is below the height that the ledger has reported. */
  public boolean isInLedger(long number) {
    return isBelow(number, ledgerHeight);
  }

  /** Returns the height below which every block was delivered, is in the ledger, or was skipped. */
  public long height() {
    return height;
  }

  /**
   * Returns the height below which all blocks are known to exist. This is one more than the highest
   * number that was delivered or is in the ledger, capped at the highest possible number.
   */
  public long proven() {
    return proven;
  }

  /** Returns whether the block was delivered, is in the ledger, or was skipped. */
  public boolean isPast(long number) {
    return isBelow(number, height) || isInRun(number);
  }

  private boolean isInRun(long number) {
    Map.Entry<Long, Long> run = runs.floorEntry(number);
    return run != null && !isBelow(run.getValue(), number);
  }

  /** Returns whether the block is in the ledger or was skipped. */
  public boolean isOld(long number) {
    return isBelow(number, floor);
  }

  /** Returns whether any block is missing below a delivered block. */
  public boolean hasGap() {
    return isBelow(height, proven);
  }

  /** Returns whether there is a gap, and the ledger has taken all but so many blocks below it. */
  boolean isLedgerNearGap(int untaken) {
    return hasGap() && !isBelow(untaken, height - floor);
  }

  /**
   * Returns whether the block is missing even though a higher block was delivered.
   *
   * @param reach how many numbers to consider, starting at the lowest missing number
   */
  boolean isMissing(long number, int reach) {
    return isBelow(number - height, reach) && isBelow(number, proven) && !isInRun(number);
  }

  /**
   * Marks a block as delivered. The number must not already be {@linkplain #isPast past}.
   *
   * @return the number of missing blocks that were skipped to make room for it
   */
  public long add(long number) {
    Map.Entry<Long, Long> below = runs.lowerEntry(number);
    long first = below != null && below.getValue() == number - 1 ? below.getKey() : number;
    Long above = number == HIGHEST ? null : runs.remove(number + 1);
    runs.put(first, above == null ? number : above);
    proven = higher(proven, after(number));
    compact();
    return runs.size() > maxRuns && maySkipTo(runs.firstKey()) ? skipBelow(runs.firstKey()) : 0;
  }

  private static long after(long number) {
    return number == HIGHEST ? HIGHEST : number + 1;
  }

  /** Records that the ledger contains all blocks below the given height. */
  public void ledgerHolds(long ledgerHeight) {
    this.ledgerHeight = ledgerHeight;
    floor = higher(floor, ledgerHeight);
    proven = higher(proven, ledgerHeight);
    if (isBelow(height, ledgerHeight)) {
      moveTo(ledgerHeight);
    }
  }

  /**
   * Skips the missing blocks below {@code bound}, which must not exceed {@link #proven}.
   *
   * @return the number of skipped blocks
   */
  public long skipBelow(long bound) {
    long skipped = bound - height;
    for (Map.Entry<Long, Long> run : runs.headMap(bound).entrySet()) {
      skipped -= lower(run.getValue(), bound - 1) - run.getKey() + 1;
    }
    floor = higher(floor, bound);
    moveTo(bound);
    return skipped;
  }

  /** Marks blocks as no longer delivered. The range must end at a gap, above the floor. */
  public void remove(BlockRange range) {
    height = lower(height, range.from());
    long last = range.to() - 1;
    Map.Entry<Long, Long> run = runs.floorEntry(last);
    while (run != null && !isBelow(run.getValue(), range.from())) {
      runs.remove(run.getKey());
      if (isBelow(run.getKey(), range.from())) {
        runs.put(run.getKey(), range.from() - 1);
      }
      if (isBelow(last, run.getValue())) {
        runs.put(range.to(), run.getValue());
      }
      run = runs.lowerEntry(run.getKey());
    }
    proven = runs.isEmpty() ? height : after(runs.lastEntry().getValue());
    lastUpdate = lower(lastUpdate, proven - 1);
  }

  private void moveTo(long base) {
    Map.Entry<Long, Long> across = runs.floorEntry(base);
    runs.headMap(base, true).clear();
    if (across != null && !isBelow(across.getValue(), base)) {
      runs.put(base, across.getValue());
    }
    height = base;
    compact();
  }

  /** If a run starts at the current height, advances the height past that run. */
  private void compact() {
    if (height != HIGHEST && !runs.isEmpty() && runs.firstKey() == height) {
      long last = runs.pollFirstEntry().getValue();
      height = after(last);
      if (last == HIGHEST) {
        runs.put(HIGHEST, HIGHEST);
      }
    }
  }

  /** Returns the first number above the lowest gap. Call this only if there is a gap. */
  public long firstAboveGap() {
    return runs.firstKey();
  }

  /** Returns the first number above the highest gap. Call this only if there is a gap. */
  public long firstAboveLastGap() {
    return runs.lastKey();
  }

  /** Returns the lowest delivered number above the given missing number. */
  public Optional<Long> firstAbove(long missing) {
    return Optional.ofNullable(runs.higherKey(missing));
  }

  /**
   * Returns all {@linkplain #isPast past} ranges in ascending order, excluding the highest possible
   * number.
   */
  public List<BlockRange> ranges() {
    List<BlockRange> ranges = new ArrayList<>();
    if (height != 0) {
      ranges.add(new BlockRange(0, height));
    }
    runs.forEach((first, last) -> {
      if (first != HIGHEST) {
        ranges.add(new BlockRange(first, after(last)));
      }
    });
    return ranges;
  }

  /** Returns the lowest number at or above {@code number} that is not {@linkplain #isPast past}. */
  public long firstMissingFrom(long number) {
    long candidate = higher(number, height);
    return isInRun(candidate) ? after(runs.floorEntry(candidate).getValue()) : candidate;
  }
}
