// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Reply;
import dev.hearsay.application.service.RecentPushes.Push;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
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
  private final RecentPushes pushes;

  /** Completes when the application may follow the channel again. */
  private final CompletableFuture<Void> released;

  private volatile boolean shouldLeave;

  BlockingLog(NodeApi node, ChannelId name, FollowedChannel channel) {
    this.node = node;
    this.name = name;
    this.channel = channel;
    this.pushes = new RecentPushes(node.peerQueue, channel.publisher()::hurry);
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
    publish(number, block, /* waits= */ true, new CompletableFuture<>());
  }

  @Override
  public CompletionStage<Void> publishAsync(long number, Bytes block) {
    Arguments.requirePresent("block", block);
    // The next block can be verified only once an update is in effect.
    boolean isUpdate = node.ports.codec().configSequenceOf(block).isPresent();
    CompletableFuture<Void> result = new CompletableFuture<>();
    publish(number, block, /* waits= */ isUpdate, result);
    // The application's stages must not run on the channel's loop.
    return result.whenCompleteAsync((_, _) -> {}, node.consumers).minimalCompletionStage();
  }

  private void publish(long number, Bytes block, boolean waits, CompletableFuture<Void> result) {
    Arguments.requirePresent("block", block);
    requireOpen();
    if (!node.isInOrJoining(name)) {
      throw new UnknownChannelException(name);
    }
    // The store may run on this thread, and an interrupt would close a FileChannel.
    boolean wasInterrupted = Thread.interrupted();
    try {
      channel.publisher().verify(number, block);
      pushes.followWith(waits, () -> storeAndPush(number, block, waits, result));
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A block that is not stored needs no room, and only its own result and verdict fail. */
  private Push storeAndPush(
      long number, Bytes block, boolean waits, CompletableFuture<Void> result) {
    GossipMessage message = NodeApi.messageOf(name, number, block);
    CompletableFuture<BlockLink> durable = new CompletableFuture<>();
    CompletableFuture<Reply> accepted = new CompletableFuture<>();
    CompletableFuture<Void> room =
        durable.thenCompose(
            link -> node.publishing.send(message, link, accepted, /* runsAhead= */ !waits));
    CompletionStage<Void> stored = channel.publisher().store(number, block, durable, waits);
    if (waits) {
      Await.uninterruptibly(stored);
    }
    var _ =
        stored.whenComplete((_, failure) -> {
          if (failure == null) {
            result.complete(null);
          } else {
            result.completeExceptionally(failure);
            room.complete(null);
          }
        });
    CompletionStage<?> verdict = stored.thenCompose(_ -> CompletableFuture.anyOf(accepted, room));
    return new Push(verdict, room, block.length());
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
      pushes.awaitVerdict(timeout);
      if (height() == 1) {
        Await.peersWithBlock(node, name, 0, peers, timeout); // Each peer has the join block.
      } else {
        Await.result(channel.checkCopies(peers), timeout.plusNanos(start.remainingNanos()))
            .await(timeout.plusNanos(start.remainingNanos()), this::requireOpen);
      }
    } catch (UnknownChannelException left) {
      requireOpen();
      throw left;
    }
  }

  @Override
  public void awaitConsumed(long number, Duration timeout)
      throws InterruptedException, TimeoutException {
    channel.progress.await(number, timeout, this::waiting);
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
