// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what a listener throws, so that it affects neither the node nor other listeners. */
final class IsolatedListener implements GossipMetrics {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final GossipMetrics listener;
  private final AtomicLong exceptions = new AtomicLong();

  IsolatedListener(GossipMetrics listener) {
    this.listener = listener;
  }

  @Override
  public void on(GossipEvent event) {
    try {
      listener.on(event);
    } catch (OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable thrown) {
      long count = exceptions.incrementAndGet();
      if (isWorthLogging(count)) {
        LOG.warn(
            "listener {} threw an exception; exceptions so far: {}",
            name(),
            count,
            CallbackFailure.printable(thrown));
      }
    }
  }

  /** Selects the powers of two, so that a persistent problem does not flood the log. */
  static boolean isWorthLogging(long count) {
    return Long.bitCount(count) == 1;
  }

  String name() {
    return listener.getClass().getName();
  }
}
