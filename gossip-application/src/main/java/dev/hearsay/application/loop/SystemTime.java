// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.function.Supplier;

/** The adapter for the time port, {@code Supplier<Now>}, that reads the system clocks. */
public final class SystemTime implements Supplier<Now> {

  @Override
  public Now get() {
    return new Now(elapsedNanos(), Instant.now());
  }

  /** Returns {@link Now#elapsedNanos} without reading the wall clock. */
  public long elapsedNanos() {
    return System.nanoTime();
  }
}
