// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The events that one of the application's listeners has not handled yet. Adding an event never
 * blocks. If the listener falls far behind, only membership events are kept, because the
 * application may be mirroring the members. If even those overflow, the listener is told that it
 * has lost them. Thread-safe.
 */
final class ListenerQueue implements GossipMetrics {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration FLUSH_TIMEOUT = Duration.ofMillis(500);

  /** The backlog at which events are dropped. Membership events may use the same room again. */
  static final int MAX_BACKLOG = 16_384;

  /** An action that runs when the listener gets to its place in the queue, and is never dropped. */
  private record Marker(Runnable action) implements Consumer<GossipMetrics> {
    @Override
    public void accept(GossipMetrics listener) {
      action.run();
    }
  }

  private final IsolatedListener listener;
  private final Consumer<Throwable> onOverflow;
  private final BlockingQueue<Consumer<GossipMetrics>> reports = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final AtomicLong dropped = new AtomicLong();

  /** The last flush that timed out. */
  private volatile CompletableFuture<Void> overdue = CompletableFuture.completedFuture(null);

  private volatile boolean isClosed;

  /**
   * Creates an empty queue.
   *
   * @param onOverflow receives the reason if membership events are lost; must not block
   */
  ListenerQueue(GossipMetrics listener, Consumer<Throwable> onOverflow) {
    this.listener = new IsolatedListener(listener);
    this.onOverflow = onOverflow;
  }

  @Override
  public void on(GossipEvent event) {
    if (reports.size() < MAX_BACKLOG || isAboutMembership(event)) {
      add(to -> to.on(event));
    } else if (IsolatedListener.isWorthLogging(dropped.incrementAndGet())) {
      warnOfDroppedEvents();
    }
  }

  private static boolean isAboutMembership(GossipEvent event) {
    return event instanceof GossipEvent.MemberAlive
        || event instanceof GossipEvent.MemberUpdated
        || event instanceof GossipEvent.MemberDead
        || event instanceof GossipEvent.MemberForgotten;
  }

  private void warnOfDroppedEvents() {
    LOG.warn("listener {} is too slow; events dropped so far: {}", listener.name(), dropped);
  }

  private void add(Consumer<GossipMetrics> report) {
    if (reports.size() >= 2 * MAX_BACKLOG) {
      String problem = "listener " + listener.name() + " is too slow for the membership events";
      LOG.error(
          "listener {} is too slow for the membership events; discarded its backlog",
          listener.name());
      dropEvents();
      reports.add(to -> to.on(new GossipEvent.SubscriberFailed(problem)));
      onOverflow.accept(new IllegalStateException(problem));
    }
    if (!isClosed) {
      reports.add(report);
    }
  }

  /** Drops the queued events, and returns whether there were any. */
  private boolean dropEvents() {
    Predicate<Consumer<GossipMetrics>> isEvent = report -> !(report instanceof Marker);
    dropped.addAndGet(reports.stream().filter(isEvent).count());
    return reports.removeIf(isEvent);
  }

  /**
   * Passes the events to the listener in order, on the calling thread.
   *
   * @param awaitView waits until the node's queries reflect the queued events
   */
  void deliverUntilClosed(Runnable awaitView) {
    try {
      while (!isClosed) {
        try {
          deliverBatch(reports.take(), awaitView);
        } catch (InterruptedException _) {
          // The listener left the interrupt flag set, or the queue has been closed.
        }
      }
    } finally {
      isClosed = true;
      stopped.complete(null);
    }
  }

  private void deliverBatch(Consumer<GossipMetrics> first, Runnable awaitView) {
    int others = reports.size();
    awaitView.run();
    for (var next = first; next != null && !isClosed; next = others-- > 0 ? reports.poll() : null) {
      Thread.interrupted();
      next.accept(listener);
    }
  }

  /** Returns whether the listener has caught up since the last {@link #flush} that timed out. */
  boolean keepsUp() {
    return overdue.isDone();
  }

  /** Waits briefly until the listener has handled the queued events. */
  void flush() {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    add(new Marker(() -> reached.complete(null)));
    if (!isClosed && !Deadline.after(FLUSH_TIMEOUT).awaitDone(reached)) {
      overdue = reached;
    }
  }

  /**
   * Drops the events that the listener cannot handle within a moment, so that it gets to later
   * ones.
   *
   * @return a future that completes when the listener is ready for the later events
   */
  CompletableFuture<?> dropBacklog() {
    flush();
    CompletableFuture<Void> ready = new CompletableFuture<>();
    if (keepsUp()) {
      ready.complete(null);
    } else {
      if (dropEvents()) {
        warnOfDroppedEvents();
      }
      add(
          new Marker(() -> {
            dropEvents();
            ready.complete(null);
          }));
    }
    return CompletableFuture.anyOf(ready, stopped);
  }

  /** Closes the queue after the queued events. */
  void closeWhenDelivered() {
    add(new Marker(this::close));
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Drops all events, and wakes the delivering thread. */
  void close() {
    isClosed = true;
    reports.clear();
    reports.add(_ -> {});
  }
}
