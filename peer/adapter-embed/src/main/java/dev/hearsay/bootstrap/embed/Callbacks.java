// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.ledger.ClosingException;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the application's block consumers and listeners on threads that do nothing else, so that
 * blocking or interrupting those threads cannot affect the node.
 *
 * <p>If the application also supplies a channel's ledger, the consumer runs on the ledger's thread,
 * because the two may share a transaction. Thread-safe.
 */
final class Callbacks implements CommitListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** How long closing waits for a callback, which may itself be waiting for the JVM to exit. */
  static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

  /** How long the listeners may take for the events that closing causes. */
  private static final Duration LAST_EVENTS_TIMEOUT = Duration.ofSeconds(5);

  private final Map<ChannelId, Consumer<LedgerBlock>> consumers;
  private final Set<ChannelId> withOwnLedger;
  private final List<ListenerQueue> listeners;
  private final Duration closeTimeout;
  private final ExecutorService threads = Threads.pool("callback", Threads.MAX_BLOCKED);
  private final Set<Thread> listening = ConcurrentHashMap.newKeySet();

  /**
   * The threads that are running a consumer, with the results that the channels are waiting for.
   */
  private final Map<Thread, CompletableFuture<Void>> consuming = new ConcurrentHashMap<>();

  private final AtomicBoolean isClosing = new AtomicBoolean();

  Callbacks(
      Map<ChannelId, Consumer<LedgerBlock>> consumers,
      Set<ChannelId> withOwnLedger,
      List<GossipMetrics> listeners,
      Duration closeTimeout) {
    this.consumers = Map.copyOf(consumers);
    this.listeners = listeners.stream().map(ListenerQueue::new).toList();
    this.withOwnLedger = Set.copyOf(withOwnLedger);
    this.closeTimeout = closeTimeout;
  }

  /** Returns the queues to which the node reports its events. */
  List<ListenerQueue> listeners() {
    return listeners;
  }

  /** Starts passing the events of a node to the listeners, and returns the node. */
  RunningNode listenTo(RunningNode node) {
    for (ListenerQueue listener : listeners) {
      threads.execute(() -> {
        listening.add(Thread.currentThread());
        try {
          listener.deliverUntilClosed(node::awaitCurrentView);
        } catch (RuntimeException | Error fatal) {
          node.fail(fatal);
        } finally {
          listening.remove(Thread.currentThread());
        }
      });
    }
    return node;
  }

  /** Gives all but slow listeners a moment to handle the events that have been reported so far. */
  void flush() {
    if (!isCurrentThread()) {
      listeners.stream().filter(ListenerQueue::keepsUp).forEach(ListenerQueue::flush);
    }
  }

  @Override
  public void committing(ChannelId channel, long number, Bytes block) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    Executor executor = withOwnLedger.contains(channel) ? Runnable::run : threads;
    try {
      executor.execute(() -> consume(new LedgerBlock(channel, number, block), result));
    } catch (RejectedExecutionException closed) {
      result.completeExceptionally(new ClosingException());
    }
    ThreadLoop.join(result);
  }

  private void consume(LedgerBlock block, CompletableFuture<Void> result) {
    consuming.put(Thread.currentThread(), result);
    try {
      if (isClosing()) {
        throw new ClosingException();
      }
      Objects.requireNonNull(consumers.get(block.channel())).accept(block);
      result.complete(null);
    } catch (Throwable thrown) {
      result.completeExceptionally(new CompletionException(thrown));
    } finally {
      consuming.remove(Thread.currentThread());
      Thread.interrupted();
    }
  }

  /** Returns whether the caller is a block consumer. */
  boolean isConsuming() {
    return consuming.containsKey(Thread.currentThread());
  }

  /** Returns whether the caller is a block consumer or a listener. */
  boolean isCurrentThread() {
    return isConsuming() || listening.contains(Thread.currentThread());
  }

  /**
   * Starts no more block consumers. A block that is not consumed is not stored either.
   *
   * @return false if an earlier call has begun to close the node
   */
  boolean beginClosing() {
    return !isClosing.getAndSet(true);
  }

  boolean isClosing() {
    return isClosing.get();
  }

  /**
   * Starts no more consumers, and waits for the running callbacks while they can still use the
   * node. The listeners receive events until {@link #closeListeners} is called.
   */
  @Override
  public void close() {
    beginClosing();
    long begin = System.nanoTime();
    consuming.forEach((thread, result) -> {
      // An interrupted consumer may return normally, but its block must not count as consumed.
      if (!returnsWithin(closeTimeout, begin, result)
          && result.completeExceptionally(new ClosingException())) {
        thread.interrupt();
      }
    });
    for (ListenerQueue listener : listeners) {
      if (!returnsWithin(closeTimeout, begin, listener.dropBacklog())) {
        listener.close();
      }
    }
  }

  private static boolean returnsWithin(
      Duration timeout, long beginNanos, CompletableFuture<?> callback) {
    try {
      callback.get(beginNanos + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException thrown) {
      // The channel reports this failure.
    } catch (TimeoutException stuck) {
      LOG.warn(
          "closing the node although a callback has not returned after {} s", timeout.toSeconds());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }

    return callback.isDone();
  }

  /** Delivers the events that stopping the node has caused, such as the end of its leadership. */
  void closeListeners() {
    long begin = System.nanoTime();
    listeners.stream()
        .map(ListenerQueue::closeWhenDelivered)
        .toList()
        .forEach(delivered -> returnsWithin(LAST_EVENTS_TIMEOUT, begin, delivered));
    listeners.forEach(ListenerQueue::close);
    threads.shutdownNow();
  }
}
