// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** Lets the application's threads wait for a {@link FollowedChannel}. */
final class BlockingLog implements ChannelLog {
  private final NodeApi node;
  private final ChannelId name;
  private final FollowedChannel channel;
  private final LastPush lastPush = new LastPush();

  /** Completes when the application may follow the channel again. */
  private final CompletableFuture<Void> released;

  private volatile boolean shouldLeave;

  BlockingLog(NodeApi node, ChannelId name, FollowedChannel channel) {
    this.node = node;
    this.name = name;
    this.channel = channel;
    this.released =
        channel
            .stopped()
            .thenCompose(
                _ -> shouldLeave ? node.leaveChan(name) : CompletableFuture.completedStage(null))
            .exceptionally(_ -> null)
            .thenRun(() -> node.followed.release(name))
            .toCompletableFuture();
  }

  /** Waits until the node has joined the channel, or else releases the channel and throws. */
  void start() {
    try {
      Await.uninterruptibly(channel.start());
    } catch (RuntimeException | Error failure) {
      channel.stop();
      Await.uninterruptibly(released);
      throw failure;
    }
  }

  @Override
  public void publish(long number, Bytes block) {
    Arguments.requirePresent("block", block);
    requireOpen();
    if (!node.isInOrJoining(name)) {
      throw new UnknownChannelException(name);
    }
    // The store may run on this thread, and an interrupt would close a FileChannel.
    boolean wasInterrupted = Thread.interrupted();
    try {
      channel.publisher().verify(number, block);
      lastPush.followWith(accepted -> storeAndPush(number, block, accepted));
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits until the block is stored, and returns the stage of its push. */
  private CompletionStage<Void> storeAndPush(
      long number, Bytes block, CompletableFuture<Reply> accepted) {
    CompletableFuture<Void> durable = new CompletableFuture<>();
    CompletionStage<Void> pushed =
        durable.thenCompose(_ -> node.gossipBlock(name, number, block, accepted));
    Await.uninterruptibly(channel.publisher().store(number, block, durable));
    return pushed;
  }

  @Override
  public void ignoreUpdate(long number) {
    requireOpen();
    channel.ignoreUpdate(number);
  }

  @Override
  public void awaitCopies(int peers, Duration timeout)
      throws InterruptedException, TimeoutException {
    requireOpen();
    Deadline start = Deadline.after(Duration.ZERO);
    try {
      lastPush.awaitVerdict(timeout); // Peers may have this height with another writer's block.
      Duration remaining = timeout.plusNanos(start.remainingNanos());
      Await.peersWithBlock(node, name, height() - 1, peers, remaining);
    } catch (UnknownChannelException left) {
      requireOpen();
      throw left;
    }
  }

  private void requireOpen() {
    if (channel.isStopping()) {
      throw new IllegalStateException("the log of channel '%s' is closed".formatted(name));
    }
  }

  @Override
  public long height() {
    return channel.height();
  }

  @Override
  public Optional<String> waiting() {
    return channel.waiting();
  }

  @Override
  public void close() {
    shouldLeave = true;
    channel.stop();
    if (channel.isCalledByConsumer()
        || Deadline.after(EventListeners.CALLBACK_TIMEOUT).awaitDone(released)) {
      return;
    }
    EventListeners.warnOfAbandonedCallback(EventListeners.CALLBACK_TIMEOUT);
    channel.abandonConsumer();
    Deadline.after(EventListeners.CALLBACK_TIMEOUT).awaitDone(released);
  }
}
