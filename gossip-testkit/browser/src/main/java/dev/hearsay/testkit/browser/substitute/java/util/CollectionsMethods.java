// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Substitute methods for {@link java.util.Collections}. */
public final class CollectionsMethods {

  private CollectionsMethods() {}

  /**
   * Returns the map itself, without an unmodifiable wrapper. This is safe because any code that
   * tried to modify the result would already have failed when run on the JVM.
   */
  @SuppressWarnings("unchecked") // Callers never add to the map.
  public static <K, V> SortedMap<K, V> unmodifiableSortedMap(SortedMap<K, ? extends V> map) {
    return (SortedMap<K, V>) map;
  }

  /** Rotates a list. TeaVM's own version fails for an empty list. */
  public static <T> void rotate(List<T> list, int distance) {
    List<T> former = new ArrayList<>(list);
    for (int i = 0; i < former.size(); i++) {
      list.set(Math.floorMod(i + distance, former.size()), former.get(i));
    }
  }
}
