// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.lang.invoke;

import java.nio.ByteOrder;

/** Substitute methods for {@link java.lang.invoke.MethodHandles}. */
public final class MethodHandlesMethods {

  private MethodHandlesMethods() {}

  /** Returns a view of a byte array. Only little-endian {@code long[]} views are supported. */
  public static VarHandle byteArrayViewVarHandle(Class<?> view, ByteOrder order) {
    if (view != long[].class || order != ByteOrder.LITTLE_ENDIAN) {
      throw new UnsupportedOperationException(view + " in " + order);
    }
    return new VarHandle();
  }
}
