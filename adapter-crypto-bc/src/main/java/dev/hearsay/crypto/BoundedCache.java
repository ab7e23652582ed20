// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;

/**
 * A cache that is limited in entries and in bytes, with two generations. New and used entries are
 * in the young generation. When it reaches half of either limit, it replaces the old generation,
 * whose entries are dropped.
 *
 * <p>Thread-safe without locks. Each thread can exceed the limits by one entry per generation.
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
   * @param maxEntries at least two
   * @param bytesOf estimates the memory of an entry from its value
   */
  BoundedCache(int maxEntries, long maxBytes, ToIntFunction<V> bytesOf) {
    this.halfSize = Math.max(1, maxEntries / 2);
    this.halfBytes = maxBytes / 2;
    this.bytesOf = bytesOf;
  }

  /** The value of {@code key}; empty if it is not in the cache. */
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

  /** Adds an entry. */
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

  /** The number of entries; those in both generations count twice. */
  int size() {
    Generations<K, V> current = generations.get();
    return current.young().size() + current.old().size();
  }
}
