// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.util.HashMap;
import java.util.Map;

/** The current {@link Impairment} of each route. Thread-safe. */
final class Impairments {
  private final Map<RelayRoute, Impairment> impairments = new HashMap<>();

  synchronized void set(RelayRoute route, Impairment impairment) {
    impairments.put(route, impairment);
    notifyAll();
  }

  synchronized void clear() {
    impairments.clear();
    notifyAll();
  }

  /** Waits until the route is no longer interrupted, and then returns the route's delay. */
  synchronized Impairment.Delay awaitNoInterruption(RelayRoute route) throws InterruptedException {
    while (true) {
      switch (impairments.getOrDefault(route, Impairment.none())) {
        case Impairment.Interruption _ -> wait();
        case Impairment.Delay delay -> {
          return delay;
        }
      }
    }
  }
}
