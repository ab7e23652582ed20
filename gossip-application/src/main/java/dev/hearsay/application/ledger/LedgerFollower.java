// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.application.ledger.ReorderBuffer.Item;
import dev.hearsay.application.service.BlockDelivery;
import dev.hearsay.application.service.BlockNews;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.application.service.SubscriptionCutOffException;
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
 * Stores the blocks of one channel in order, on its own virtual thread: appends each to a {@link
 * BlockSink} and reports the height to the node. So a node without a ledger can take part in a
 * channel.
 *
 * <p>The node reads old blocks from the sink when other peers request them.
 *
 * <p>Blocks that arrive too early wait here and count as unread; {@link GossipEvent.BlocksWaiting}
 * reports their number. If there are too many, the channel accepts only the lowest missing blocks,
 * so the gap closes as long as a peer has them. If none has it, as after a late join without
 * another source of old blocks, the channel gives the block up. The follower then skips it with a
 * warning, and the ledger has a gap.
 *
 * <p>It continues when the channel is left and joined again. The height is then reported again as
 * soon as the node delivers, or gives up, blocks that the sink has already.
 *
 * <p>It ends when it is closed, when the node stops, when the sink fails or {@linkplain
 * RefusedBlockException refuses a block}, or when the sink is so slow that the node closes the
 * subscription. It then closes the sink. {@code ChannelManager}, which starts it for a node of this
 * program, decides whether another one goes on.
 */
public final class LedgerFollower implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LedgerFollower.class);

  private final GossipService service;
  private final ChannelId channel;
  private final BlockSink sink;
  private final ReorderBuffer buffer;
  private final Subscription<? extends ChainNews> blocks;
  private final ReentrantLock lock = new ReentrantLock();

  /** The blocks that are stored, but may not be durable yet; guarded by the lock. */
  private final CommitGroup stored = new CommitGroup();

  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /**
   * Whether the sink failed. Also true while a block is being stored, so that an exception leaves
   * it set.
   */
  private volatile boolean failed;

  /**
   * Joins a channel, or updates its configuration, and stores its blocks from the sink's height on.
   * The subscription starts before the node joins, so no block is missed.
   *
   * @return completes when the channel was joined and the height was reported; fails as {@link
   *     GossipService#joinChan} does, and then closes the sink
   * @throws IllegalArgumentException as {@link GossipService#joinChan} does; the sink is closed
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
        apply(withThoseThatWait(first));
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
   * Stops this follower because it, or a thread that supplies its blocks, has failed. {@link
   * #termination()} fails with the cause, even if logging or closing the sink throws.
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

  /** Blocks that arrive while others are stored share the cost of making them durable. */
  private List<ChainNews> withThoseThatWait(ChainNews first) {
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
      // the next read throws it again, after these are stored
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

  /** Takes the lock, because a change in progress clears the mark when it succeeds. */
  private void markFailed() {
    lock.lock();
    try {
      failed = true;
    } finally {
      lock.unlock();
    }
  }

  private void reportRefusal(String reason) {
    LOG.error("the ledger of channel '{}' ends before a block: {}", channel, reason);
    service
        .metrics()
        .on(new GossipEvent.Rejected(Rejection.BAD_BLOCK, "channel " + channel, reason));
  }

  /** The JVM reuses one instance of {@link OutOfMemoryError}, which cannot suppress itself. */
  private static void suppress(Throwable secondary, Throwable failure) {
    if (!secondary.equals(failure)) {
      failure.addSuppressed(secondary);
    }
  }

  /**
   * Publishes a block through the node, and adds it here once the network can take the next one.
   *
   * @param number unsigned
   * @return completes when the block is stored; fails as {@link GossipService#gossip} if it was not
   *     published, and else as {@link #add}
   */
  public CompletionStage<Void> publish(long number, Bytes block) {
    return service
        .gossipBlock(channel, number, block)
        .thenRunAsync(() -> add(number, block), Thread::startVirtualThread);
  }

  /**
   * Adds a block that the embedder publishes itself, since the node does not deliver it to its own
   * subscribers. {@link #publish} does both.
   *
   * @param number unsigned
   * @throws java.io.UncheckedIOException if the sink cannot store it; this follower then ends
   * @throws IllegalStateException if the sink failed before
   */
  public void add(long number, Bytes block) {
    change(() -> {
      enter(number, block);
      stored.delivered(number, sink.height());
      commit();
    });
  }

  /**
   * Like {@link #add}, but the block need not be durable, and the node does not learn the height,
   * before the next {@link #force}. So several blocks share the cost.
   */
  public void addLater(long number, Bytes block) {
    change(() -> enter(number, block));
  }

  /** Makes all blocks durable that were added, and reports the height. Fails as {@link #add}. */
  public void force() {
    change(this::commit);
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

  /** Changes the ledger. After a failure of the sink no block is stored any more. */
  private void apply(Runnable changes) {
    lock.lock();
    try {
      if (failed) {
        throw new IllegalStateException("the ledger of channel '" + channel + "' has ended");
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

  /** The channel whose blocks are stored. */
  public ChannelId channel() {
    return channel;
  }

  /** The number of the next block to store, unsigned. */
  public long height() {
    return read(sink::height);
  }

  /** The hash of the last block; empty if the sink does not know it. */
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

  /** Completes when this follower has ended; exceptionally if the sink failed. */
  public CompletionStage<Void> termination() {
    return ended.minimalCompletionStage();
  }

  /** Ends this follower. Blocks that are not stored yet are dropped. */
  @Override
  public void close() {
    blocks.close();
  }
}
