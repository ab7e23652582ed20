// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The current {@link Impairment} of each route. Thread-safe. */
final class Impairments {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<RelayRoute, Impairment> impairments = new HashMap<>();

  void set(RelayRoute route, Impairment impairment) {
    lock.lock();
    try {
      impairments.put(route, impairment);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void clear() {
    lock.lock();
    try {
      impairments.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the route is no longer interrupted, and then returns the route's delay. */
  Impairment.Delay awaitNoInterruption(RelayRoute route) throws InterruptedException {
    lock.lock();
    try {
      while (true) {
        switch (impairments.getOrDefault(route, Impairment.none())) {
          case Impairment.Interruption _ -> changed.await();
          case Impairment.Delay delay -> {
            return delay;
          }
        }
      }
    } finally {
      lock.unlock();
    }
  }
}
