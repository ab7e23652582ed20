// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.application.ledger.ReorderBuffer.Item;
import dev.hearsay.application.service.BlockDelivery;
import dev.hearsay.application.service.BlockNews;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.application.service.SubscriptionCutOffException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the blocks of one channel in order, on its own virtual thread. It appends each block to a
 * {@link BlockSink} and reports the height to the node. This lets a node that has no ledger of its
 * own participate in a channel.
 *
 * <p>The node reads old blocks from the sink when other peers request them.
 *
 * <p>Blocks that arrive out of order are buffered here and count toward the subscription's limit on
 * unread blocks. {@link GossipEvent.BlocksWaiting} reports how many there are. If there are too
 * many, the channel accepts only the lowest missing blocks, so the gap closes as long as some peer
 * has those blocks. If no peer has a block, the channel stops waiting for it. This can happen if
 * the node joined late and has no other source of old blocks. The follower then logs a warning and
 * skips the block, leaving a gap in the ledger.
 *
 * <p>The follower keeps running when the node leaves and rejoins the channel. It reports the height
 * again as soon as the node delivers or skips blocks that the sink already has.
 *
 * <p>The follower stops when it is closed, when the node stops, when the sink fails or {@linkplain
 * RefusedBlockException rejects a block}, or when the sink is so slow that the node closes the
 * subscription. The follower then closes the sink. For Hearsay's own nodes, {@code ChannelManager}
 * starts the follower and decides whether to replace it with a new one.
 */
public final class LedgerFollower implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LedgerFollower.class);

  private final GossipService service;
  private final ChannelId channel;
  private final BlockSink sink;
  private final ReorderBuffer buffer;
  private final Subscription<? extends ChainNews> blocks;
  private final ReentrantLock lock = new ReentrantLock();

  /** The blocks that are stored but may not be durable yet. Guarded by the lock. */
  private final CommitGroup stored = new CommitGroup();

  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /**
   * Whether the sink has failed. The flag is also set while a block is being stored, so that it
   * remains set if the sink throws an exception.
   */
  private volatile boolean failed;

  /**
   * Joins a channel, or updates its configuration, and stores its blocks starting at the sink's
   * height. The subscription starts before the node joins, so no block is missed.
   *
   * @return a stage that completes when the channel has been joined and the height reported; it
   *     fails in the same cases as {@link GossipService#joinChan}, and the sink is then closed
   * @throws IllegalArgumentException if {@link GossipService#joinChan} throws it; the sink is then
   *     closed
   */
  public static CompletionStage<LedgerFollower> join(
      GossipService service, ChannelConfig config, BlockSink sink) {
    LedgerFollower follower = new LedgerFollower(service, config.channel(), sink);
    try {
      return follower.join(config);
    } catch (RuntimeException | Error rejected) {
      follower.fail(rejected);
      throw rejected;
    }
  }

  /**
   * Starts a follower without joining the channel. Until the node joins, the follower stores only
   * the blocks that are {@linkplain #add added} to it.
   */
  @InternalApi
  public static LedgerFollower withoutJoining(
      GossipService service, ChannelId channel, BlockSink sink) {
    return new LedgerFollower(service, channel, sink).started();
  }

  private CompletionStage<LedgerFollower> join(ChannelConfig config) {
    return service
        .joinChan(config)
        .thenCompose(joined -> reportHeight())
        .thenApply(reported -> started())
        .whenComplete((started, failure) -> {
          if (failure != null) {
            fail(failure);
          }
        });
  }

  private LedgerFollower(GossipService service, ChannelId channel, BlockSink sink) {
    this.service = service;
    this.channel = channel;
    this.sink = sink;
    this.buffer = new ReorderBuffer(sink.height());
    this.blocks = service.acceptChain(channel);
    service.serveBlocks(channel, sink);
  }

  private CompletionStage<Void> reportHeight() {
    return service.updateLedgerHeight(sink.height(), sink.lastHash(), channel);
  }

  private LedgerFollower started() {
    var ignored = Thread.ofVirtual().name("hearsay-ledger-" + channel).start(this::run);
    return this;
  }

  private void run() {
    try {
      for (ChainNews first : blocks) {
        apply(drainBatch(first));
      }
      closeSink();
      if (!failed) {
        ended.complete(null);
      }
    } catch (RefusedBlockException refused) {
      fail(refused);
    } catch (Throwable failure) {
      abort(failure);
    }
  }

  /**
   * Stops this follower after a failure in the follower itself or in a thread that supplies its
   * blocks. {@link #termination()} fails with the cause, even if an exception is thrown while
   * logging or while closing the sink.
   */
  public void abort(Throwable cause) {
    try {
      LOG.error("the ledger of channel '{}' failed", channel, cause);
    } catch (Throwable secondary) {
      suppress(secondary, cause);
    } finally {
      fail(cause);
    }
  }

  /**
   * Collects the pending deliveries into one batch, so that their blocks share the cost of being
   * made durable.
   */
  private List<ChainNews> drainBatch(ChainNews first) {
    List<ChainNews> group = new ArrayList<>(List.of(first));
    try {
      Optional<? extends ChainNews> next = blocks.poll(Duration.ZERO);
      while (next.isPresent()) {
        group.add(next.get());
        next =
            group.size() < CommitGroup.MAX_DELIVERIES
                ? blocks.poll(Duration.ZERO)
                : Optional.empty();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (SubscriptionCutOffException ended) {
      // The next read will throw this exception again, after the batch has been stored.
    }
    return group;
  }

  private void fail(Throwable failure) {
    try {
      markFailed();
      try {
        blocks.close();
        if (failure instanceof RefusedBlockException) {
          reportRefusal(String.valueOf(failure.getMessage()));
        }
      } finally {
        closeSink();
      }
    } catch (Throwable secondary) {
      suppress(secondary, failure);
    } finally {
      ended.completeExceptionally(failure);
    }
  }

  /**
   * Sets the failed flag under the lock, because a change in progress clears the flag when it
   * succeeds.
   */
  private void markFailed() {
    lock.lock();
    try {
      failed = true;
    } finally {
      lock.unlock();
    }
  }

  private void reportRefusal(String reason) {
    LOG.error("the ledger of channel '{}' stopped at a rejected block: {}", channel, reason);
    service
        .metrics()
        .on(new GossipEvent.Rejected(Rejection.BAD_BLOCK, "channel " + channel, reason));
  }

  /**
   * Adds a suppressed exception unless it is the failure itself. The JVM can reuse one {@link
   * OutOfMemoryError} instance, and an exception cannot suppress itself.
   */
  private static void suppress(Throwable secondary, Throwable failure) {
    if (!secondary.equals(failure)) {
      failure.addSuppressed(secondary);
    }
  }

  /**
   * Publishes a block through the node, and adds it to this follower once the network is ready for
   * the next block.
   *
   * @param number the block number, unsigned
   * @return a stage that completes when the block is stored; it fails like {@link
   *     GossipService#gossip} if the block could not be published, and like {@link #add} otherwise
   */
  public CompletionStage<Void> publish(long number, Bytes block) {
    return service
        .gossipBlock(channel, number, block)
        .thenRunAsync(() -> add(number, block), Thread::startVirtualThread);
  }

  /**
   * Adds a block that the application publishes itself. This is necessary because the node does not
   * deliver such blocks to its own subscribers. To publish and add a block in one call, use {@link
   * #publish}.
   *
   * @param number the block number, unsigned
   * @throws java.io.UncheckedIOException if the sink cannot store the block; this follower then
   *     stops
   * @throws IllegalStateException if the sink has already failed
   */
  public void add(long number, Bytes block) {
    change(() -> {
      enter(number, block);
      stored.delivered(number, sink.height());
      commit();
    });
  }

  /**
   * Adds a block like {@link #add}, but does not make it durable or report the height until the
   * next call to {@link #force}. This lets several blocks share the cost of being made durable.
   */
  public void addLater(long number, Bytes block) {
    change(() -> enter(number, block));
  }

  /**
   * Makes all added blocks durable and reports the height. Throws the same exceptions as {@link
   * #add}.
   */
  public void force() {
    change(this::commit);
  }

  /**
   * Runs an action on the sink while no block is being stored. If the action throws, this follower
   * stops. Throws the same exceptions as {@link #add}.
   */
  @InternalApi
  public void betweenBlocks(Runnable action) {
    change(action);
  }

  private void enter(long number, Bytes block) {
    buffer.put(new Item(number, block, () -> {}));
    store();
  }

  private void change(Runnable changes) {
    try {
      apply(changes);
    } catch (RuntimeException | Error failure) {
      fail(failure);
      throw failure;
    }
  }

  private void apply(List<ChainNews> group) {
    apply(() -> {
      group.forEach(news -> stored.delivered(numberOf(news), sink.height()));
      group.forEach(this::enter);
      commit();
    });
  }

  private static long numberOf(ChainNews news) {
    return switch (news) {
      case BlockDelivery block -> block.number();
      case BlockNews.GivenUp(var ignored, long from, long to) -> from;
      case ChainNews.Withdrawn(var ignored, long from, long to) -> from;
    };
  }

  private void enter(ChainNews news) {
    switch (news) {
      case BlockDelivery block -> buffer.put(new Item(block.number(), block.block(), block::done));
      case BlockNews.GivenUp(var ignored, long from, long to) -> buffer.giveUp(from, to);
      case ChainNews.Withdrawn(var ignored, long from, long to) -> buffer.withdraw(from, to);
    }
    store();
  }

  /** Applies changes to the ledger. Once the sink has failed, no more blocks are stored. */
  private void apply(Runnable changes) {
    lock.lock();
    try {
      if (failed) {
        throw new IllegalStateException("the ledger of channel '" + channel + "' has stopped");
      }
      failed = true;
      try {
        changes.run();
      } catch (RefusedBlockException refused) {
        commit();
        throw refused;
      }
      failed = false;
    } finally {
      lock.unlock();
    }
  }

  /** Makes the stored blocks durable, and then reports the height. */
  private void commit() {
    if (stored.finish(sink::force)) {
      service.ledgerGrew(sink.height(), sink.lastHash(), channel);
    }
    service.metrics().on(new GossipEvent.BlocksWaiting(channel, buffer.size()));
  }

  /** Stores the blocks that are now in order. */
  private void store() {
    for (var next = buffer.poll(); next.isPresent(); next = buffer.poll()) {
      store(next.get());
    }
  }

  private void store(Item next) {
    if (next.number() != sink.height()) {
      LOG.warn(
          "skipped blocks {} to {} of channel '{}': they can no longer be pulled",
          Long.toUnsignedString(sink.height()),
          Long.toUnsignedString(next.number() - 1),
          channel);
    }
    long begin = System.nanoTime();
    sink.appendLater(next.number(), next.block());
    stored.appended(() -> committed(next.done(), begin));
  }

  private void committed(Runnable done, long beginNanos) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - beginNanos);
    service.metrics().on(new GossipEvent.BlockCommitted(channel, elapsed));
    done.run();
  }

  private void closeSink() {
    lock.lock();
    try {
      sink.close();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the channel whose blocks are stored. */
  public ChannelId channel() {
    return channel;
  }

  /** Returns the number of the next block to store, unsigned. */
  public long height() {
    return read(sink::height);
  }

  /** Returns the hash of the last block, or empty if the sink does not track it. */
  public Bytes lastHash() {
    return read(sink::lastHash);
  }

  private <T> T read(Supplier<T> property) {
    lock.lock();
    try {
      return property.get();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns a stage that completes when this follower has stopped. The stage completes
   * exceptionally if the sink failed.
   */
  public CompletionStage<Void> termination() {
    return ended.minimalCompletionStage();
  }

  /**
   * Returns whether this follower has stopped. Use this method or {@link #failure} for polling,
   * because every stage from {@link #termination} is retained until the follower stops.
   */
  @InternalApi
  public boolean hasStopped() {
    return ended.isDone();
  }

  /** Returns the failure that stopped this follower, if any. */
  @InternalApi
  public Optional<Throwable> failure() {
    return ended.isCompletedExceptionally() ? Optional.of(ended.exceptionNow()) : Optional.empty();
  }

  /** Stops this follower. Blocks that have not been stored yet are dropped. */
  @Override
  public void close() {
    blocks.close();
  }
}
