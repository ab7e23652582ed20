// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates a value when it is first asked for, and then returns the same. Thread-safe. */
final class Memoized<T> implements Supplier<T> {

  private final Supplier<T> create;
  private @Nullable T value;

  Memoized(Supplier<T> create) {
    this.create = create;
  }

  @Override
  public synchronized T get() {
    T known = value;
    if (known == null) {
      known = create.get();
      value = known;
    }
    return known;
  }
}
