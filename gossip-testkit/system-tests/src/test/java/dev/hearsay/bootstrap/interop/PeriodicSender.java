// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats an action at Fabric's alive interval until it is closed. */
final class PeriodicSender implements AutoCloseable {
  private static final int INTERVAL_SECONDS = 5;

  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private volatile Instant lastSent = Instant.MIN;

  private PeriodicSender() {}

  static PeriodicSender start(Runnable action) {
    PeriodicSender sender = new PeriodicSender();
    var _ =
        sender.executor.scheduleAtFixedRate(
            () -> {
              action.run();
              sender.lastSent = Instant.now();
            },
            0,
            INTERVAL_SECONDS,
            TimeUnit.SECONDS);
    return sender;
  }

  /** The time of the last action. */
  Instant lastSent() {
    return lastSent;
  }

  /** Stops; no action runs after this method returns. */
  @Override
  public void close() {
    executor.close();
  }
}
