// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.util.OptionalLong;

/**
 * The digest that identifies a block in a pull: the block number in decimal, without leading zeros.
 */
@InternalApi
public final class BlockName {

  private static final int MAX_DIGITS = 20;
  private static final long MAX_BEFORE_LAST_DIGIT = Long.divideUnsigned(-1L, 10);

  private BlockName() {}

  /** Returns the digest for an unsigned block number. */
  public static Bytes of(long number) {
    return Bytes.utf8(Long.toUnsignedString(number));
  }

  /**
   * Returns the block number that a digest represents, or empty if it is not a valid block digest.
   */
  public static OptionalLong parse(Bytes name) {
    int digits = name.length();
    if (digits == 0 || digits > MAX_DIGITS || (digits > 1 && name.at(0) == '0')) {
      return OptionalLong.empty();
    }
    long number = 0;
    for (int i = 0; i < digits; i++) {
      int digit = name.at(i) - '0';
      if (digit < 0 || digit > 9 || overflows(number, digit)) {
        return OptionalLong.empty();
      }
      number = number * 10 + digit;
    }
    return OptionalLong.of(number);
  }

  private static boolean overflows(long number, int digit) {
    return Long.compareUnsigned(number, MAX_BEFORE_LAST_DIGIT) > 0
        || Long.compareUnsigned(number * 10 + digit, digit) < 0;
  }
}
