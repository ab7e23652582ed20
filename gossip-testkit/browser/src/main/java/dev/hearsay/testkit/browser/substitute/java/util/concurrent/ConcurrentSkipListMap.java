// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util.concurrent;

import java.util.Comparator;
import java.util.TreeMap;

/** A plain sorted map, which is sufficient because the browser runs a single thread. */
public final class ConcurrentSkipListMap<K, V> extends TreeMap<K, V> {

  /** Creates an empty map that sorts keys in their natural order. */
  public ConcurrentSkipListMap() {}

  /** Creates an empty map that sorts keys with the given comparator. */
  public ConcurrentSkipListMap(Comparator<? super K> comparator) {
    super(comparator);
  }
}
