// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util;

/** Substitute methods for {@link java.util.Arrays}. */
public final class ArraysMethods {

  private ArraysMethods() {}

  /**
   * Compares two ranges lexicographically as unsigned bytes. If one is a prefix of the other, the
   * shorter range comes first.
   */
  public static int compareUnsigned(byte[] a, int aFrom, int aTo, byte[] b, int bFrom, int bTo) {
    int aLength = aTo - aFrom;
    int bLength = bTo - bFrom;
    for (int i = 0; i < Math.min(aLength, bLength); i++) {
      int difference = (a[aFrom + i] & 0xff) - (b[bFrom + i] & 0xff);
      if (difference != 0) {
        return difference;
      }
    }
    return aLength - bLength;
  }
}
