// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.ledger;

import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.eventloop.LoopThreads;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.ledger.ReorderBuffer.Item;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the blocks of one channel in order. It appends each block to a {@link BlockSink} and
 * reports the height to the node. This lets a node that has no ledger of its own participate in a
 * channel.
 *
 * <p>This class is for applications that assemble a node by hand. A node that {@code NodeStartup}
 * starts runs {@code Follower} directly.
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
 * <p>The follower stops when it is closed, when the node stops, or when the sink fails or
 * {@linkplain RefusedBlockException rejects a block}, but never because the sink is slow. The
 * follower then closes the sink. Thread-safe.
 */
public final class LedgerFollower implements AutoCloseable {

  private final ChannelId channel;
  private final BlockSink sink;
  private final LoopThreads threads = new LoopThreads();
  private final EventLoop loop;
  private final Follower follower;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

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
    LedgerFollower ledger = new LedgerFollower(service, config.channel(), sink);
    Follower follower = ledger.follower;
    ledger.loop.call(() -> {
      try {
        follower.start();
        service.serveBlocks(config.channel(), sink);
        follower.join(config);
      } catch (RuntimeException | Error rejected) {
        follower.abort(rejected);
        throw rejected;
      }
    });
    // The caller's dependent stages may block, so they must not run on the loop.
    return follower.request(() -> {}).handleAsync(ledger::orThrow, ledger.threads);
  }

  private LedgerFollower orThrow(@Nullable Void joined, @Nullable Throwable failure) {
    if (failure != null) {
      throw new CompletionException(
          ended.isCompletedExceptionally() ? ended.exceptionNow() : failure);
    }
    return this;
  }

  private LedgerFollower(GossipService service, ChannelId channel, BlockSink sink) {
    this.channel = channel;
    this.sink = sink;
    this.loop = new ThreadLoop("channel-" + channel, threads);
    this.follower =
        new Follower(new Target(sink), new ServiceGossip(service, channel), loop, this::stopped);
  }

  private void stopped(Optional<Throwable> cause) {
    loop.cancelTimers();
    threads.release();
    Throwable failure = cause.orElse(null);
    try {
      sink.close();
    } catch (Throwable unclosed) {
      failure = cause.orElse(unclosed);
      Follower.suppress(unclosed, failure);
    }
    if (failure == null) {
      ended.complete(null);
      return;
    }
    if (!(failure instanceof RefusedBlockException)) {
      Follower.log(channel, failure);
    }
    ended.completeExceptionally(failure);
  }

  /**
   * Stops this follower after a failure in the follower itself or in a thread that supplies its
   * blocks. {@link #termination()} fails with the cause, even if an exception is thrown while
   * logging or while closing the sink.
   */
  public void abort(Throwable cause) {
    loop.call(() -> follower.abort(cause));
  }

  /**
   * Publishes a block through the node, and adds it to this follower unless the node rejects it.
   *
   * @param number the block number, unsigned
   * @return a stage that completes when the block is stored and the network is ready for the next
   *     one; it fails like {@link GossipService#gossip} if the block could not be published, and
   *     like {@link #add} otherwise
   */
  public CompletionStage<Void> publish(long number, Bytes block) {
    return follower.publish(number, block).whenCompleteAsync((stored, failure) -> {}, threads);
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
    ThreadLoop.join(follower.request(() -> follower.store(number, block)));
  }

  /**
   * Adds a block like {@link #add}, but does not make it durable or report the height until the
   * next call to {@link #force}. This lets several blocks share the cost of being made durable.
   */
  public void addLater(long number, Bytes block) {
    ThreadLoop.join(follower.request(() -> follower.add(new Item(number, block))));
  }

  /**
   * Makes all added blocks durable and reports the height. Throws the same exceptions as {@link
   * #add}.
   */
  public void force() {
    ThreadLoop.join(follower.request(follower::force));
  }

  /** Runs an action on the follower's loop and waits for it, even if the follower has stopped. */
  @InternalApi
  public void call(Consumer<Follower> action) {
    loop.call(() -> action.accept(follower));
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
    return CompletableFuture.supplyAsync(property, loop::call).join();
  }

  /**
   * Returns a stage that completes when this follower has stopped. The stage completes
   * exceptionally if the sink failed.
   */
  public CompletionStage<Void> termination() {
    return ended.minimalCompletionStage();
  }

  /** Stops this follower. Blocks that have not been stored yet are dropped. */
  @Override
  public void close() {
    loop.execute(follower::close);
  }

  /** A sink leaves configurations to the application, and accepts gaps. */
  private record Target(BlockSink sink) implements CommitTarget {
    @Override
    public long height() {
      return sink.height();
    }

    @Override
    public Bytes lastHash() {
      return sink.lastHash();
    }

    @Override
    public Optional<Bytes> read(long number) {
      return sink.read(number);
    }

    @Override
    public boolean maySkipTo(long number, Bytes block) {
      return true;
    }

    @Override
    public Preparation prepare(long number, Bytes block) {
      return new Ready(() -> sink.appendLater(number, block));
    }

    @Override
    public void force() {
      sink.force();
    }
  }
}
