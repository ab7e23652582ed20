// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import java.util.LinkedHashSet;
import java.util.function.Consumer;

/**
 * A queue that limits the number of concurrent dials. Excess dials wait, and start in submission
 * order.
 *
 * @param <D> the type that identifies a dial; equal dials never run concurrently
 */
final class DialQueue<D> {

  private final ConnectionSettings.Dialing limits;
  private final Consumer<D> start;
  private final LinkedHashSet<D> running = new LinkedHashSet<>();
  private final LinkedHashSet<D> waiting = new LinkedHashSet<>();
  private boolean stopped;

  /**
   * Creates an empty queue.
   *
   * @param start the callback that starts a dial; {@link #ended} must be called when the dial
   *     finishes
   */
  DialQueue(ConnectionSettings.Dialing limits, Consumer<D> start) {
    this.limits = limits;
    this.start = start;
  }

  /**
   * Starts a dial, or queues it to start later. Has no effect if an equal dial is already running
   * or queued.
   *
   * @return false if the queue is full or {@link #stop} has been called
   */
  boolean submit(D dial) {
    if (stopped) {
      return false;
    }
    if (running.contains(dial) || waiting.contains(dial)) {
      return true;
    }
    if (waiting.size() >= limits.waiting()) {
      return false;
    }
    waiting.add(dial);
    startNext();
    return true;
  }

  private void startNext() {
    while (!stopped && running.size() < limits.concurrent() && !waiting.isEmpty()) {
      D next = waiting.removeFirst();
      running.add(next);
      start.accept(next);
    }
  }

  /** Removes a dial that has finished or is no longer needed. */
  void ended(D dial) {
    running.remove(dial);
    waiting.remove(dial);
    startNext();
  }

  /** Removes a dial if it has not started yet, and returns whether it was removed. */
  boolean withdraw(D dial) {
    return waiting.remove(dial);
  }

  /** Prevents any more dials from starting. */
  void stop() {
    stopped = true;
  }
}
