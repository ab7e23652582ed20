// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.limit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Collections that keep only what was added last: beyond their limit, the oldest entry is dropped.
 *
 * <p>They iterate from the oldest to the newest. Neither reading an entry nor adding it again makes
 * it newer; for that, remove it first. Not thread-safe.
 */
public final class BoundedCollections {

  private BoundedCollections() {}

  /** An empty map for at most {@code limit} keys, which is 1 or more. */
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

  /** An empty set for at most {@code limit} elements, which is 1 or more. */
  public static <E> Set<E> set(int limit) {
    return Collections.newSetFromMap(map(limit));
  }
}
