// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Decides when one node's actions take effect at another node.
 *
 * <p>Each action must run exactly once, and never inside another action. It may run on any thread,
 * at any time and in any order, because each link restores its own ordering. Implementations are
 * called by one thread at a time.
 */
@FunctionalInterface
public interface Delivery {

  /** The {@link #moment()} of a network that has no clock. */
  long ON_ITS_OWN = -1;

  /** Runs {@code action} when {@code transit} arrives. */
  void deliver(Transit transit, Runnable action);

  /**
   * Returns the current time in nanoseconds, or {@link #ON_ITS_OWN} if there is no clock. Envelopes
   * that are written to a link at the same instant are delivered together in one action.
   */
  default long moment() {
    return ON_ITS_OWN;
  }

  /**
   * Returns a delivery with no latency. By the time a call returns, all of its effects have
   * happened on the caller's thread. If one action causes another, the second action runs after the
   * first has finished, not inside it.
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
