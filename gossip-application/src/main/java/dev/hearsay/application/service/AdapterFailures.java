// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.AdapterException;
import dev.hearsay.application.log.RepeatFilter;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the failures of adapters that a node survives, rate-limited by method. Thread-safe. */
final class AdapterFailures {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final int MAX_METHODS = 32;

  private final RepeatFilter<String> repeats =
      new RepeatFilter<>(Duration.ofMinutes(1), MAX_METHODS);
  private final LongSupplier elapsedNanos;

  AdapterFailures(LongSupplier elapsedNanos) {
    this.elapsedNanos = elapsedNanos;
  }

  /** Logs a failure of a method, and what the node does about it. */
  void report(String method, AdapterException failure, String consequence) {
    repeats
        .tryPass(method, elapsedNanos.getAsLong())
        .ifPresent(before -> {
          LOG.warn(
              "an adapter is failing, so {}: {}{}",
              consequence,
              failure.getMessage(),
              before.asSuffix());
          LOG.debug("the adapter's stack trace", failure);
        });
  }

  void acceptFailed(String detail) {
    report("accept", new AdapterException(detail), "the node cannot accept connections");
  }
}
