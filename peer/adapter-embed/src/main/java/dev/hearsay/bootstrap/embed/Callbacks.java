// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static java.util.stream.Collectors.toMap;

import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.follower.ClosingException;
import dev.hearsay.application.service.ConsumerProgress;
import dev.hearsay.application.service.EventListeners;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import dev.hearsay.wire.SerializedBlocks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The application's block consumers and listeners. Consumers run on threads that do nothing else,
 * so that blocking or interrupting those threads cannot affect the node. The gossip service does
 * the same for the listeners.
 *
 * <p>If the application also supplies a channel's ledger, the consumer runs on the ledger's thread,
 * because the two may share a transaction. Thread-safe.
 */
final class Callbacks extends CommitListener.Ignoring implements AutoCloseable {

  /**
   * The callbacks of one channel.
   *
   * @param hasOwnLedger whether the application supplied the channel's ledger
   */
  record OfChannel(Consumer<LedgerBlock> blocks, GapPolicy gaps, boolean hasOwnLedger) {}

  private final Map<ChannelId, OfChannel> consumers;
  private final Map<ChannelId, ConsumerProgress> progress;
  private final GossipMetrics listeners;
  private final Duration closeTimeout;
  private final ThreadPool threads = Threads.pool("callback", Threads.MAX_BLOCKED);

  /**
   * The threads that are running a consumer, with the results that the channels are waiting for.
   */
  private final Map<Thread, CompletableFuture<Void>> consuming = new ConcurrentHashMap<>();

  private volatile @Nullable RunningNode node;
  private volatile boolean isClosing;

  Callbacks(
      Map<ChannelId, OfChannel> consumers, List<GossipMetrics> listeners, Duration closeTimeout) {
    this.consumers = Map.copyOf(consumers);
    this.progress =
        consumers.keySet().stream().collect(toMap(id -> id, _ -> new ConsumerProgress()));
    this.listeners = GossipMetrics.all(listeners);
    this.closeTimeout = closeTimeout;
  }

  /** Returns the listeners to start the node with. */
  GossipMetrics listeners() {
    return listeners;
  }

  /** Sets and returns the node that calls the listeners. */
  RunningNode listenTo(RunningNode started) {
    node = started;
    return started;
  }

  RunningNode node() {
    return Objects.requireNonNull(node);
  }

  /** Gives all but slow listeners a moment to handle the events that have been reported so far. */
  void flush() {
    if (!isCurrentThread()) {
      node().listeners().flush();
    }
  }

  /** Returns how far a channel's consumer has come. */
  ConsumerProgress progress(ChannelId channel) {
    return Optional.ofNullable(progress.get(channel))
        .orElseThrow(() -> new UnknownChannelException(channel));
  }

  /** Ends all waits for the consumers. */
  void endProgress() {
    progress.values().forEach(ConsumerProgress::end);
  }

  @Override
  public void startsAt(ChannelId channel, long height, BlockReader ledger) {
    progress(channel).advanceTo(height);
  }

  @Override
  public void skipped(ChannelId channel, BlockRange blocks) {
    OfChannel application = Objects.requireNonNull(consumers.get(channel));
    call(application, () -> application.gaps().reportSkipped(blocks));
  }

  @Override
  public void committing(ChannelId channel, long number, Bytes block) {
    OfChannel application = Objects.requireNonNull(consumers.get(channel));
    if (!isBelow(number, application.gaps().first())) {
      call(
          application,
          () ->
              application
                  .blocks()
                  .accept(
                      new LedgerBlock(
                          channel, number, SerializedBlocks.withoutValidityFlags(block))));
    }
    progress(channel).advanceTo(number + 1);
  }

  private void call(OfChannel application, Runnable callback) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    Executor executor = application.hasOwnLedger() ? Runnable::run : threads;
    try {
      executor.execute(() -> consume(callback, result));
    } catch (RejectedExecutionException closed) {
      result.completeExceptionally(new ClosingException());
    }
    ThreadLoop.join(result);
  }

  private void consume(Runnable callback, CompletableFuture<Void> result) {
    consuming.put(Thread.currentThread(), result);
    try {
      // The application may have closed the gossip service instead of the embedded node.
      if (isClosing() || hasServiceStopped()) {
        throw new ClosingException();
      }
      callback.run();
      result.complete(null);
    } catch (Throwable thrown) {
      result.completeExceptionally(new CompletionException(thrown));
    } finally {
      consuming.remove(Thread.currentThread());
      Thread.interrupted();
    }
  }

  private boolean hasServiceStopped() {
    RunningNode started = node;
    return started != null && started.view().stopped();
  }

  /** Returns whether the caller is a block consumer. */
  boolean isConsuming() {
    return consuming.containsKey(Thread.currentThread());
  }

  /** Returns whether the caller is a block consumer or a listener. */
  boolean isCurrentThread() {
    return isConsuming() || node().listeners().isCurrentThread();
  }

  /** Starts no more block consumers. A block that is not consumed is not stored either. */
  void beginClosing() {
    isClosing = true;
  }

  boolean isClosing() {
    return isClosing;
  }

  /**
   * Starts no more consumers, and waits for the running callbacks while they can still use the
   * node. The listeners receive events until the gossip service is closed.
   */
  @Override
  public void close() {
    beginClosing();
    Deadline deadline = Deadline.after(closeTimeout);
    consuming.forEach((thread, result) -> {
      // An interrupted consumer may return normally, but its block must not count as consumed.
      if (!deadline.awaitDone(result) && result.completeExceptionally(new ClosingException())) {
        EventListeners.warnOfAbandonedCallback(closeTimeout);
        thread.interrupt();
      }
    });
    threads.shutdown();
    RunningNode started = node;
    if (started != null) {
      started.listeners().awaitRunning(deadline);
    }
  }
}
