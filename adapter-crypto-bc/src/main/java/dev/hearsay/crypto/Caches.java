// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.function.ToIntFunction;

/** Creates the adapter's caches. */
final class Caches {
  private Caches() {}

  /**
   * Returns a cache that is limited by both count and size. An entry weighs at least its share of
   * the bytes, so that one limit on the weight enforces both.
   *
   * @param bytesOf estimates an entry's memory use from its value
   */
  static <K, V> Cache<K, V> bounded(int maxEntries, long maxBytes, ToIntFunction<V> bytesOf) {
    int share = Math.toIntExact(Math.ceilDiv(maxBytes, maxEntries));
    return CacheBuilder.newBuilder()
        .concurrencyLevel(1) // Each segment would have only a part of the limit.
        .maximumWeight(maxBytes)
        .<K, V>weigher((key, value) -> Math.max(share, bytesOf.applyAsInt(value)))
        .build();
  }
}
