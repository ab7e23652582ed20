// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util;

/** A SplitMix64 generator that produces the same numbers as the JDK class. */
public final class SplittableRandom {

  private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

  private long state;

  /** Creates a generator with the given seed. */
  public SplittableRandom(long seed) {
    state = seed;
  }

  /** Returns the next 64 random bits. */
  public long nextLong() {
    long z = nextState();
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  /**
   * Returns the next 32 random bits. They are mixed separately, not taken from the result of {@link
   * #nextLong}.
   */
  public int nextInt() {
    long z = nextState();
    z = (z ^ (z >>> 33)) * 0x62a9d9ed799705f5L;
    z = (z ^ (z >>> 28)) * 0xcb24d0a5c88c35b3L;
    return (int) (z >>> 32);
  }

  private long nextState() {
    state += GOLDEN_GAMMA;
    return state;
  }

  /** Returns a uniformly distributed number from zero (inclusive) to {@code bound} (exclusive). */
  public int nextInt(int bound) {
    if (bound <= 0) {
      throw new IllegalArgumentException("bound must be positive");
    }
    int last = bound - 1;
    if ((bound & last) == 0) {
      return nextInt() & last;
    }
    while (true) {
      int bits = nextInt() >>> 1;
      int number = bits % bound;
      // To avoid bias, draw again if the bits fall in the last range below 2^31, which holds fewer
      // than bound values.
      if (bits - number + last >= 0) {
        return number;
      }
    }
  }
}
