// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.lang.invoke;

/** A view of a byte array as little-endian 64-bit numbers. */
public final class VarHandle {

  VarHandle() {}

  /** Returns the eight bytes starting at {@code index} as a number. */
  public long get(byte[] array, int index) {
    return ((long) fourBytes(array, index + 4) << 32)
        | Integer.toUnsignedLong(fourBytes(array, index));
  }

  private static int fourBytes(byte[] array, int index) {
    return (array[index] & 0xff)
        | ((array[index + 1] & 0xff) << 8)
        | ((array[index + 2] & 0xff) << 16)
        | (array[index + 3] << 24);
  }
}
