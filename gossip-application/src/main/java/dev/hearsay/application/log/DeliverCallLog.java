// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns that a client application has discovered this node and waits for it. Thread-safe. */
public final class DeliverCallLog {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final int MAX_HOSTS_PER_MINUTE = 16;

  private final RepeatFilter<String> repeats =
      new RepeatFilter<>(Duration.ofMinutes(1), MAX_HOSTS_PER_MINUTE);

  private final Supplier<Now> clock;
  private volatile String hint = "";

  /** Creates a log for one node. */
  public DeliverCallLog(Supplier<Now> clock) {
    this.clock = clock;
  }

  /** Adds to the warning how a user who does not call the service applies the fix. */
  public void addHint(String text) {
    hint = " (" + text + ")";
  }

  /** Logs a Deliver call to a listed node, unless the same host has called recently. */
  public void warn(String remoteHost) {
    if (repeats.tryPass(remoteHost, clock.get().elapsedNanos()).isPresent()) {
      LOG.warn(
          "refused a Deliver call from {}: service discovery lists this node, so an application may"
              + " be waiting for commit events from it; remove this node's external endpoint or"
              + " call listInServiceDiscovery(false){}, and then restart that application",
          remoteHost,
          hint);
    }
  }
}
