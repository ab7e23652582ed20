// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.limit.Require;
import java.util.function.Consumer;

/**
 * What happens if a consumer's next block is missing, and no peer that is running has it. The
 * default is {@link #waitForEveryBlock}. Block numbers are unsigned.
 *
 * <p>No policy skips a channel configuration, except to reach the join block.
 */
public final class GapPolicy {

  private static final GapPolicy WAIT = new GapPolicy(0, 0, skipped -> {});

  private final long first;
  private final long requiredFrom;
  private final Consumer<BlockRange> onSkipped;

  private GapPolicy(long first, long requiredFrom, Consumer<BlockRange> onSkipped) {
    this.first = first;
    this.requiredFrom = requiredFrom;
    this.onSkipped = onSkipped;
  }

  /**
   * Returns the policy under which the consumer never gets a later block in place of a missing one.
   * The channel waits, and continues when a peer that has the block returns.
   */
  public static GapPolicy waitForEveryBlock() {
    return WAIT;
  }

  /**
   * Returns the policy under which the consumer gets every block from {@code first} on, and no
   * earlier one. The node still fetches the earlier blocks that peers have, because they may
   * contain configurations, and skips the others.
   *
   * @throws IllegalArgumentException if {@code first} is 0, because no consumer gets the genesis
   *     block
   */
  public static GapPolicy startAt(long first) {
    Require.that(first != 0, "first", first, "be 1 or more");
    return new GapPolicy(first, first, skipped -> {});
  }

  /**
   * Returns the policy under which the channel skips the blocks that no running peer supplies.
   * Those blocks are lost to the consumer, even if a peer that has them returns. The channel may
   * also skip blocks that a running peer stores below a hole in its store.
   *
   * @param onSkipped receives the numbers of the skipped blocks. It runs like the consumer, just
   *     before the consumer gets the next block
   */
  public static GapPolicy skip(Consumer<BlockRange> onSkipped) {
    Arguments.requirePresent("onSkipped", onSkipped);
    return new GapPolicy(0, BlockNumbers.HIGHEST, onSkipped);
  }

  /** Returns the number of the first block that the application has named, or 0. */
  @InternalApi
  public long first() {
    return first;
  }

  /** Returns the lowest block number that must not be skipped. */
  @InternalApi
  public long requiredFrom() {
    return requiredFrom;
  }

  /** Tells the application which blocks it has missed. */
  @InternalApi
  public void reportSkipped(BlockRange skipped) {
    onSkipped.accept(skipped);
  }
}
