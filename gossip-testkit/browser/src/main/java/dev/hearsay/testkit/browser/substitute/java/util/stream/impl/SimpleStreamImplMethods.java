// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util.stream.impl;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Substitute methods for TeaVM's stream implementation. */
public final class SimpleStreamImplMethods {

  private SimpleStreamImplMethods() {}

  /**
   * Removes duplicates. TeaVM's own version keeps duplicates that come from different parts of a
   * {@code flatMap}.
   */
  public static <T> Stream<T> distinct(Stream<T> self) {
    Set<T> seen = new HashSet<>();
    return self.filter(seen::add);
  }
}
