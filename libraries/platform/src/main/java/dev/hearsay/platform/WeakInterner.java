// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps one value for each key, for as long as a caller still refers to that value. Thread-safe.
 *
 * <p>The functions run while the interner is locked, so they must be quick.
 *
 * @param <K> the key, which is compared with {@code equals}
 * @param <V> the shared value
 */
public final class WeakInterner<K, V> {

  private final Function<V, K> keyOf;
  private final Predicate<V> isUsable;
  private final Map<K, WeakReference<V>> values = new WeakHashMap<>();

  /**
   * Creates an interner whose values never become outdated.
   *
   * @param keyOf returns the value itself or an object that the value refers to, because a value is
   *     forgotten when its key is garbage collected
   */
  public WeakInterner(Function<V, K> keyOf) {
    this(keyOf, value -> true);
  }

  /** Creates an interner that treats a value as absent unless {@code isUsable} accepts it. */
  public WeakInterner(Function<V, K> keyOf, Predicate<V> isUsable) {
    this.keyOf = keyOf;
    this.isUsable = isUsable;
  }

  /** Returns the shared value with this key, or empty if there is none. */
  public synchronized Optional<V> find(K key) {
    WeakReference<V> shared = values.get(key);
    return Optional.ofNullable(shared == null ? null : shared.get()).filter(isUsable);
  }

  /** Returns the shared value that has the same key. If there is none, shares {@code value}. */
  public synchronized V intern(V value) {
    K key = keyOf.apply(value);
    Optional<V> shared = find(key);
    if (shared.isEmpty()) {
      values.remove(key); // Otherwise, the map would keep the previous key object.
      values.put(key, new WeakReference<>(value));
    }
    return shared.orElse(value);
  }
}
