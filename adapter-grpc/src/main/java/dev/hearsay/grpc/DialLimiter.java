// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.limit.Require;
import io.grpc.SynchronizationContext;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;

/**
 * A process-wide limit on concurrent dials, each of which costs a TLS handshake. Excess dials wait
 * in a bounded queue without occupying a thread, and are rejected immediately if the queue is full.
 * The nodes in the process take turns, so a node with many dials does not delay the others.
 *
 * <p>Thread-safe. All state is confined to a {@link SynchronizationContext}.
 */
final class DialLimiter {

  private final int maxRunning;
  private final int maxWaiting;
  private final SynchronizationContext context = GrpcTransports.newSynchronizationContext();
  private final SequencedMap<Object, Queue<Dial>> waiting = new LinkedHashMap<>();
  private int waitingCount;
  private int running;

  /** A dial that can be queued. Its methods may be called on any thread and must not block. */
  interface Dial {

    /** Returns whether the dial is still needed. If not, it is rejected when its turn comes. */
    boolean isNeeded();

    /**
     * Starts the dial. When the dial completes, it must call {@link DialLimiter#onEnd} exactly
     * once.
     */
    void start();

    /** Called when the dial will never be started. */
    void reject(String reason);
  }

  DialLimiter(int maxRunning, int maxWaiting) {
    Require.positive("number of concurrent dials", maxRunning);
    Require.positive("number of waiting dials", maxWaiting);
    this.maxRunning = maxRunning;
    this.maxWaiting = maxWaiting;
  }

  /** Starts {@code dial} immediately, or queues it until {@code node} gets its turn. */
  void submit(Object node, Dial dial) {
    context.execute(() -> add(node, dial));
  }

  /** Called when a started dial has completed. */
  void onEnd() {
    context.execute(() -> {
      running--;
      startWaiting();
    });
  }

  private void add(Object node, Dial dial) {
    if (waitingCount == maxWaiting) {
      dial.reject("more than " + maxWaiting + " dials are queued in this process");
      return;
    }
    waiting.computeIfAbsent(node, first -> new ArrayDeque<>()).add(dial);
    waitingCount++;
    startWaiting();
  }

  private void startWaiting() {
    while (running < maxRunning && !waiting.isEmpty()) {
      Dial next = next();
      if (next.isNeeded()) {
        running++;
        next.start();
      } else {
        next.reject("canceled before it started");
      }
    }
  }

  /** Takes the next dial from the first node and moves that node to the back of the queue. */
  private Dial next() {
    Map.Entry<Object, Queue<Dial>> first = waiting.firstEntry();
    Queue<Dial> dials = first.getValue();
    Dial next = dials.remove();
    waiting.remove(first.getKey());
    if (!dials.isEmpty()) {
      waiting.putLast(first.getKey(), dials);
    }
    waitingCount--;
    return next;
  }
}
