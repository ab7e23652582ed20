// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.log.EventLog;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.domain.port.ListenerGroup;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a node's events to its listeners. Each of the application's listeners has a queue and a
 * thread of its own, so nothing that it does can affect the node or another listener. Thread-safe.
 */
@InternalApi
public final class EventListeners implements GossipMetrics {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** How long closing waits for a callback, which may itself be waiting for the JVM to exit. */
  public static final Duration CALLBACK_TIMEOUT = Duration.ofSeconds(20);

  /** How long the listeners may take for the events that closing causes. */
  private static final Duration LAST_EVENTS_TIMEOUT = Duration.ofSeconds(5);

  /** The length of the longest DNS name, so that no host name is cut in a logger's name. */
  private static final int MAX_NAME_LENGTH = 253;

  /** A listener's queue and thread. An embedded node and its service may both be closing them. */
  private static final class Delivery {
    private final ListenerQueue queue;
    private final Thread thread;
    private final AtomicBoolean isDroppingBacklog = new AtomicBoolean();
    private final AtomicBoolean isAbandoned = new AtomicBoolean();

    /** Completes when the backlog has been handled or dropped. */
    private final CompletableFuture<Void> backlogGone = new CompletableFuture<>();

    /** Completes when, in addition, the listener has returned from its backlog. */
    private final CompletableFuture<Void> returned = new CompletableFuture<>();

    Delivery(ListenerQueue queue, Thread thread) {
      this.queue = queue;
      this.thread = thread;
    }

    /** Drops the backlog once. A later caller waits for the first, which takes only a moment. */
    void dropBacklog() {
      if (isDroppingBacklog.compareAndSet(false, true)) {
        try {
          var _ = queue.dropBacklog().thenRun(() -> returned.complete(null));
        } finally {
          backlogGone.complete(null);
        }
      }
      backlogGone.join();
    }

    void abandon(Duration timeout) {
      if (isAbandoned.compareAndSet(false, true)) {
        queue.close();
        thread.interrupt();
        warnOfAbandonedCallback(timeout);
      }
    }
  }

  private final List<GossipMetrics> targets = new ArrayList<>();
  private final List<ListenerQueue> queues = new ArrayList<>();
  private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Throwable> overflow = new CompletableFuture<>();

  private final FinalEvents finalEvents = new FinalEvents();
  private volatile boolean hasSuccessor;

  /** Returns the listeners in {@code ports}, followed by the node's log. */
  static EventListeners of(NodePorts ports, PkiId self, LongSupplier nanoTime) {
    MessageCryptoService crypto = ports.crypto();
    Logger logger = Objects.requireNonNullElseGet(ports.logger(), () -> loggerOf(self, crypto));
    EventLog log = new EventLog(logger, nanoTime, crypto::nameOf);
    return new EventListeners(GossipMetrics.all(List.of(ports.metrics(), log)));
  }

  private static Logger loggerOf(PkiId self, MessageCryptoService crypto) {
    String name = PrintableText.of(crypto.nameOf(self).orElseGet(self::toString), MAX_NAME_LENGTH);
    return LoggerFactory.getLogger("hearsay.node." + name.replace('.', '-'));
  }

  private EventListeners(GossipMetrics listeners) {
    for (GossipMetrics listener : ListenerGroup.membersOf(listeners)) {
      if (listener instanceof InlineListener) {
        targets.add(new IsolatedListener(listener));
      } else {
        queues.add(new ListenerQueue(listener, overflow::complete));
        targets.add(queues.getLast());
      }
    }
  }

  /**
   * Starts the listeners' threads.
   *
   * @param awaitView waits until the node's queries reflect the events that have been reported
   * @param onFatal receives an error that must stop the node
   */
  void start(Runnable awaitView, Consumer<Throwable> onFatal) {
    for (ListenerQueue queue : queues) {
      Thread thread =
          Threads.unstarted(
              "callback",
              () -> {
                try {
                  queue.deliverUntilClosed(awaitView);
                } catch (RuntimeException | Error fatal) {
                  onFatal.accept(fatal);
                }
              });
      deliveries.add(new Delivery(queue, thread));
      thread.start();
    }
  }

  @Override
  public void on(GossipEvent event) {
    Arguments.requirePresent("event", event);
    finalEvents.observe(event);
    for (GossipMetrics target : targets) {
      target.on(event);
    }
  }

  /** Returns whether the caller is a listener. */
  public boolean isCurrentThread() {
    return deliveries.stream().anyMatch(each -> each.thread.equals(Thread.currentThread()));
  }

  /**
   * Returns a stage with the reason if a listener loses membership events. Dependent stages may run
   * on the node's thread.
   */
  public CompletionStage<Throwable> overflow() {
    return overflow;
  }

  /** Gives all but slow listeners a moment to handle the events that have been reported so far. */
  public void flush() {
    queues.stream().filter(ListenerQueue::keepsUp).forEach(ListenerQueue::flush);
  }

  /**
   * Gives each listener a moment for its backlog, and drops the rest. Only the first call has an
   * effect, so that the events which closing causes are never dropped.
   */
  void dropBacklogs() {
    deliveries.forEach(Delivery::dropBacklog);
  }

  /** Drops the backlogs, and abandons each listener that has not returned by the deadline. */
  public void awaitRunning(Deadline deadline) {
    dropBacklogs();
    for (Delivery delivery : deliveries) {
      if (!delivery.queue.isClosed() && !deadline.awaitDone(delivery.returned)) {
        delivery.abandon(CALLBACK_TIMEOUT);
      }
    }
  }

  /** Records that another node will use the same listeners, which need the {@link FinalEvents}. */
  public void expectSuccessor() {
    hasSuccessor = true;
  }

  /** Delivers the events that stopping the node has caused, and ends the listeners' threads. */
  void close() {
    if (hasSuccessor) {
      finalEvents.toList().forEach(this::on);
    }
    List<Delivery> open = deliveries.stream().filter(each -> !each.queue.isClosed()).toList();
    queues.forEach(ListenerQueue::closeWhenDelivered);
    Deadline deadline = Deadline.after(LAST_EVENTS_TIMEOUT);
    for (Delivery delivery : open) {
      if (!deadline.awaitEnd(delivery.thread)) {
        delivery.abandon(LAST_EVENTS_TIMEOUT);
      }
    }
  }

  /** Logs that a node is being closed although a listener or consumer is still running. */
  public static void warnOfAbandonedCallback(Duration timeout) {
    LOG.warn("closing although a callback has not returned after {} s", timeout.toSeconds());
  }
}
