// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.function.Supplier;

/** Reads the system clocks for a running node. The simulator supplies virtual time instead. */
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
