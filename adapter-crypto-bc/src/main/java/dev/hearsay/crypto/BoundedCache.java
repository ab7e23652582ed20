// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;

/**
 * A two-generation cache that is bounded by both entry count and size in bytes. New and recently
 * used entries go into the young generation. When the young generation reaches half of either
 * limit, it replaces the old generation, whose entries are dropped.
 *
 * <p>Thread-safe and lock-free. Under concurrent use, the cache can exceed its limits by one entry
 * per thread in each generation.
 */
final class BoundedCache<K, V> {

  private final int halfSize;
  private final long halfBytes;
  private final ToIntFunction<V> bytesOf;
  private final AtomicReference<Generations<K, V>> generations =
      new AtomicReference<>(new Generations<K, V>(Map.of()));

  private record Generations<K, V>(Map<K, V> young, AtomicLong youngBytes, Map<K, V> old) {
    Generations(Map<K, V> old) {
      this(new ConcurrentHashMap<>(), new AtomicLong(), old);
    }
  }

  /**
   * Creates an empty cache.
   *
   * @param maxEntries the maximum number of entries, at least 2
   * @param bytesOf estimates an entry's memory use from its value
   */
  BoundedCache(int maxEntries, long maxBytes, ToIntFunction<V> bytesOf) {
    this.halfSize = Math.max(1, maxEntries / 2);
    this.halfBytes = maxBytes / 2;
    this.bytesOf = bytesOf;
  }

  /** Returns the value for {@code key}, or empty if it is not cached. */
  Optional<V> get(K key) {
    Generations<K, V> current = generations.get();
    V young = current.young().get(key);
    if (young != null) {
      return Optional.of(young);
    }
    Optional<V> old = Optional.ofNullable(current.old().get(key));
    old.ifPresent(value -> put(key, value));
    return old;
  }

  void put(K key, V value) {
    Generations<K, V> current = generations.get();
    if (current.young().size() >= halfSize || current.youngBytes().get() >= halfBytes) {
      Generations<K, V> next = new Generations<>(current.young());
      generations.compareAndSet(current, next);
      current = generations.get();
    }
    if (current.young().put(key, value) == null) {
      current.youngBytes().addAndGet(bytesOf.applyAsInt(value));
    }
  }

  /** Returns the number of entries. An entry that is in both generations is counted twice. */
  int size() {
    Generations<K, V> current = generations.get();
    return current.young().size() + current.old().size();
  }
}
