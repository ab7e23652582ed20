// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A supplier that creates its value on first use and then always returns the same value.
 * Thread-safe.
 */
final class Memoized<T> implements Supplier<T> {

  private final Supplier<T> create;
  private @Nullable T value;

  Memoized(Supplier<T> create) {
    this.create = create;
  }

  @Override
  public synchronized T get() {
    if (value == null) {
      value = create.get();
    }
    return value;
  }
}
