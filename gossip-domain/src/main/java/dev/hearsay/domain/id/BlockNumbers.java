// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;
import java.util.Comparator;

/**
 * The order of block numbers and heights: they are unsigned, so a negative {@code long} is greater
 * than any other.
 */
@InternalApi
public final class BlockNumbers {
  /** The highest number. */
  public static final long HIGHEST = -1L;

  /** Ascending order. */
  public static final Comparator<Long> ORDER = Long::compareUnsigned;

  private BlockNumbers() {}

  /** Whether {@code number} is lower than {@code bound}. */
  public static boolean isBelow(long number, long bound) {
    return Long.compareUnsigned(number, bound) < 0;
  }

  /** The lower of two numbers. */
  public static long lower(long one, long other) {
    return isBelow(one, other) ? one : other;
  }

  /** The higher of two numbers. */
  public static long higher(long one, long other) {
    return isBelow(one, other) ? other : one;
  }

  /**
   * A number that looks random, for a choice that all nodes make alike: the same for the same
   * block, and unrelated for the next one. This is the mixing function of SplitMix64.
   */
  public static long scatter(long number) {
    long mixed = (number + 1) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
