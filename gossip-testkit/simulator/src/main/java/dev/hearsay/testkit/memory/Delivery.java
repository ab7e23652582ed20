// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Decides when what one node does takes effect at another.
 *
 * <p>Each action must run exactly once, on any thread, and never inside another action. It may run
 * at any time and in any order: each link keeps its order by itself. Called by one thread at a
 * time.
 */
@FunctionalInterface
public interface Delivery {

  /** The {@link #moment()} of a network without a clock. */
  long ON_ITS_OWN = -1;

  /** Runs {@code action} when {@code transit} arrives. */
  void deliver(Transit transit, Runnable action);

  /**
   * The present time in nanoseconds, or {@link #ON_ITS_OWN}. What is written to a link several
   * times at one moment travels together, in one action.
   */
  default long moment() {
    return ON_ITS_OWN;
  }

  /**
   * No latency: when a call returns, all its effects have happened, on the caller's thread. An
   * action caused by another one runs after it, not within it.
   */
  static Delivery immediate() {
    return new Immediate();
  }

  /** Runs actions in the order in which they were caused. */
  final class Immediate implements Delivery {

    private final Queue<Runnable> pending = new ArrayDeque<>();
    private boolean running;

    private Immediate() {}

    @Override
    public void deliver(Transit transit, Runnable action) {
      pending.add(action);
      if (!running) {
        runAll();
      }
    }

    private void runAll() {
      running = true;
      try {
        for (Runnable next = pending.poll(); next != null; next = pending.poll()) {
          next.run();
        }
      } finally {
        running = false;
      }
    }
  }
}
