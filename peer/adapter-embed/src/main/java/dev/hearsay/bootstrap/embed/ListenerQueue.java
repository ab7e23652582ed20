// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.ForwardingMetrics;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The events that one of the application's listeners has not handled yet. Adding an event never
 * blocks. If the listener falls far behind, only membership events are kept, because the
 * application may be mirroring the members. If even those overflow, the listener has failed.
 * Thread-safe.
 */
final class ListenerQueue extends ForwardingMetrics {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration FLUSH_TIMEOUT = Duration.ofMillis(500);

  /** The backlog at which events are dropped. Membership events may use the same room again. */
  static final int MAX_BACKLOG = 16_384;

  private final GossipMetrics listener;
  private final BlockingQueue<Consumer<GossipMetrics>> reports = new LinkedBlockingQueue<>();
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final AtomicLong dropped = new AtomicLong();
  private long exceptions;

  /** The last flush that timed out. */
  private volatile CountDownLatch overdue = new CountDownLatch(0);

  private volatile boolean isClosed;

  ListenerQueue(GossipMetrics listener) {
    this.listener = listener;
  }

  @Override
  public void on(GossipEvent event) {
    if (event instanceof GossipEvent.MemberAlive
        || event instanceof GossipEvent.MemberDead
        || event instanceof GossipEvent.MemberForgotten) {
      add(to -> to.on(event));
    } else {
      super.on(event);
    }
  }

  @Override
  public void memberUpdated(PkiId peer, Endpoint endpoint, Endpoint external, Bytes metadata) {
    add(to -> to.memberUpdated(peer, endpoint, external, metadata));
  }

  @Override
  public boolean replacesLog() {
    return listener.replacesLog();
  }

  @Override
  protected void forward(Consumer<GossipMetrics> report) {
    if (reports.size() < MAX_BACKLOG) {
      add(report);
    } else if (isWorthLogging(dropped.incrementAndGet())) {
      LOG.warn("listener {} is too slow; events dropped so far: {}", name(), dropped);
    }
  }

  private void add(Consumer<GossipMetrics> report) {
    if (reports.size() >= 2 * MAX_BACKLOG) {
      close();
      failure.complete(
          new IllegalStateException(
              "listener " + name() + " is too slow for the membership events"));
    } else if (!isClosed) {
      reports.add(report);
    }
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
        } catch (InterruptedException ignored) {
          // The listener left the interrupt flag set, or the queue has been closed.
        }
      }
    } finally {
      stopped.complete(null);
    }
  }

  private void deliverBatch(Consumer<GossipMetrics> first, Runnable awaitView) {
    int others = reports.size();
    awaitView.run();
    for (var next = first; next != null && !isClosed; next = others-- > 0 ? reports.poll() : null) {
      Thread.interrupted();
      try {
        next.accept(listener);
      } catch (OutOfMemoryError fatal) {
        throw fatal;
      } catch (Throwable thrown) {
        if (isWorthLogging(++exceptions)) {
          LOG.warn(
              "listener {} threw an exception; exceptions so far: {}", name(), exceptions, thrown);
        }
      }
    }
  }

  /** Selects the powers of two, so that a persistent problem does not flood the log. */
  private static boolean isWorthLogging(long count) {
    return Long.bitCount(count) == 1;
  }

  private String name() {
    return listener.getClass().getName();
  }

  /** Returns whether the listener has caught up since the last {@link #flush} that timed out. */
  boolean keepsUp() {
    return overdue.getCount() == 0;
  }

  /** Waits briefly until the listener has handled the queued events. */
  void flush() {
    if (isClosed) {
      return;
    }
    CountDownLatch reached = new CountDownLatch(1);
    add(ignored -> reached.countDown());
    try {
      if (!reached.await(FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        overdue = reached;
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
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
    if (isClosed) {
      return stopped;
    }
    if (keepsUp()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> ready = new CompletableFuture<>();
    reports.clear();
    reports.add(ignored -> {
      reports.clear();
      ready.complete(null);
    });
    return CompletableFuture.anyOf(ready, stopped);
  }

  /**
   * Closes the queue after the queued events, and returns a future that completes at that point.
   */
  CompletableFuture<?> closeWhenDelivered() {
    add(ignored -> close());
    return isClosed ? CompletableFuture.completedFuture(null) : stopped;
  }

  /** Returns a stage with the reason if membership events are lost. */
  CompletionStage<Throwable> failure() {
    return failure;
  }

  /** Drops all events, and wakes the delivering thread. */
  void close() {
    isClosed = true;
    reports.clear();
    reports.add(ignored -> {});
  }
}
