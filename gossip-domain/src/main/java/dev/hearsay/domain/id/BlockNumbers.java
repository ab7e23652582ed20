// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;
import java.util.Comparator;

/**
 * Utilities for comparing block numbers and heights. Both are unsigned, so a negative {@code long}
 * is greater than any non-negative one.
 */
@InternalApi
public final class BlockNumbers {
  /** The highest possible block number. */
  public static final long HIGHEST = -1L;

  /** A comparator that sorts block numbers in ascending order. */
  public static final Comparator<Long> ORDER = Long::compareUnsigned;

  private BlockNumbers() {}

  /** Returns whether {@code number} is lower than {@code bound}. */
  public static boolean isBelow(long number, long bound) {
    return Long.compareUnsigned(number, bound) < 0;
  }

  /** Returns the lower of two block numbers. */
  public static long lower(long one, long other) {
    return isBelow(one, other) ? one : other;
  }

  /** Returns the higher of two block numbers. */
  public static long higher(long one, long other) {
    return isBelow(one, other) ? other : one;
  }

  /**
   * Maps a block number to a pseudorandom value, for choices that all nodes must make the same way.
   * The same block always yields the same value, and consecutive blocks yield unrelated values.
   * This is the mixing function of SplitMix64.
   */
  public static long scatter(long number) {
    long mixed = (number + 1) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
