// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.privatedata;

import java.util.Optional;

/**
 * A key-value table whose keys are ordered by {@link String#compareTo}.
 *
 * @param <V> the type of the values, which must be immutable
 */
public interface Table<V> {

  /** Returns the value for a key, or empty if there is none. */
  Optional<V> get(String key);

  /** Adds or replaces a value. */
  void put(String key, V value);

  /** Removes a value, if there is one. */
  void remove(String key);

  /**
   * Returns the least key that is greater than or equal to {@code key}, or empty if there is none.
   */
  Optional<String> ceilingKey(String key);
}
