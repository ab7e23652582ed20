// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.limit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Factories for collections that keep only their most recently added entries. When a collection
 * exceeds its limit, the oldest entry is evicted.
 *
 * <p>The collections iterate from oldest to newest. Reading an entry or adding it again does not
 * refresh its position; to do that, remove the entry first. The collections are not thread-safe.
 */
public final class BoundedCollections {

  private BoundedCollections() {}

  /** Creates an empty map that holds at most {@code limit} keys. The limit must be at least 1. */
  public static <K, V> Map<K, V> map(int limit) {
    Require.positive("limit", limit);
    return new LinkedHashMap<>() {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > limit;
      }
    };
  }

  /**
   * Creates an empty set that holds at most {@code limit} elements. The limit must be at least 1.
   */
  public static <E> Set<E> set(int limit) {
    return Collections.newSetFromMap(map(limit));
  }
}
