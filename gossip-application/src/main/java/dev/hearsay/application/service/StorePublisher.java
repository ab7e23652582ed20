// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.store.StoreConfigurations;
import dev.hearsay.application.store.StoreTarget;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the blocks that the application publishes in a followed channel. A block that the channel
 * would discard or stop at is refused first, because a store keeps every block for good.
 * Thread-safe.
 *
 * <p>Blocks that nobody waits for are forced on the follower's schedule, so a burst shares its
 * forces.
 */
@InternalApi
public final class StorePublisher {

  /** An upper bound on the size of a block message, excluding the block. */
  private static final int MESSAGE_OVERHEAD_BYTES = 1_024;

  private final ChannelId channel;
  private final StoreTarget store;
  private final StoreConfigurations configurations;
  private final Follower follower;
  private final EventLoop loop;
  private final MessageCryptoService crypto;
  private final int maxMessageBytes;

  /** The steps that have not begun. The caller limits their number. */
  private final Queue<Supplier<CompletionStage<?>>> queue = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean isBusy = new AtomicBoolean();
  private final AtomicBoolean hasUnawaitedBlocks = new AtomicBoolean();

  /** Completes once the appended blocks have been forced, or the attempt has failed. */
  private @Nullable CompletableFuture<Void> nextForce;

  /** Whether to force as soon as all queued blocks have been appended. */
  private boolean isHurried;

  StorePublisher(
      ChannelId channel,
      StoreTarget store,
      StoreConfigurations configurations,
      Follower follower,
      EventLoop loop,
      FollowedChannel.Shared shared) {
    this.channel = channel;
    this.store = store;
    this.configurations = configurations;
    this.follower = follower;
    this.loop = loop;
    this.crypto = shared.crypto();
    this.maxMessageBytes = shared.settings().checks().maxBlockBytes();
  }

  /** Checks what a peer would check on arrival. */
  public void verify(long number, Bytes block) {
    if (number == 0) {
      throw new IllegalArgumentException("block 0 is the join block; number your blocks from 1");
    }
    int limit = maxMessageBytes - MESSAGE_OVERHEAD_BYTES;
    if (block.length() > limit) {
      throw new IllegalArgumentException(
          notPublished(
              number,
              "it has %s bytes, but a node with this heap accepts at most %s"
                  .formatted(block.length(), limit)));
    }
    if (crypto.verifyBlock(channel, number, block) instanceof BlockVerdict.Refused(String detail)
        && !isAccepted(number, block)) {
      throw new IllegalArgumentException(notPublished(number, detail));
    }
  }

  /** A block may be published again, although an update has since removed its signer. */
  private boolean isAccepted(long number, Bytes block) {
    return Await.uninterruptibly(
        CompletableFuture.supplyAsync(() -> store.has(number, block), loop::call));
  }

  /**
   * Stores a verified block.
   *
   * @param durable completes with the block's link as soon as the block is durable, which is the
   *     moment to push it. The node must get the block before the height, or it would not notice
   *     another writer's block
   * @param waits whether the caller waits for the block. Its thread then does the work if it can
   * @return a stage that completes after {@code durable}, once any configuration in the block is in
   *     effect
   */
  public CompletionStage<Void> store(
      long number, Bytes block, CompletableFuture<BlockLink> durable, boolean waits) {
    BlockLink link = crypto.linkOf(block);
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletionStage<Void> appended = turn.thenCompose(_ -> begin(number, block, link, durable));
    CompletionStage<Void> stored =
        appended
            .thenCompose(_ -> planForce(waits || !follower.scope().isOpen()))
            .thenRun(() -> finish(number, block, link, durable));
    queue.add(() -> {
      turn.complete(null);
      return appended;
    });
    hasUnawaitedBlocks.set(!waits);
    runSteps(waits ? loop::call : loop::execute);
    return stored;
  }

  /** Forces the blocks that have been published so far, because someone now waits for them. */
  void hurry() {
    if (hasUnawaitedBlocks.getAndSet(false)) {
      queue.add(() -> {
        isHurried = true;
        return CompletableFuture.completedStage(null);
      });
      runSteps(loop::execute);
    }
  }

  private void runSteps(Executor onLoop) {
    if (!queue.isEmpty() && !isBusy.getAndSet(true)) {
      onLoop.execute(this::runNextStep);
    }
  }

  /**
   * Runs one step at a time, because each block is checked against its predecessor. Each step is an
   * action of its own, so that a long burst does not occupy the loop.
   */
  private void runNextStep() {
    Supplier<CompletionStage<?>> step = queue.poll();
    CompletionStage<?> ended = step == null ? CompletableFuture.completedStage(null) : step.get();
    var _ =
        ended.whenComplete((_, _) -> {
          if (isHurried && queue.isEmpty()) {
            var _ = force();
          }
          isBusy.set(false);
          runSteps(loop::execute);
        });
  }

  private CompletionStage<Void> planForce(boolean isAwaited) {
    if (nextForce == null) {
      CompletableFuture<Void> planned = new CompletableFuture<>();
      nextForce = planned;
      if (!isAwaited) {
        loop.after(follower.untilForceIsDue(), () -> forceUnlessDone(planned));
      }
    }
    return isAwaited ? force() : nextForce;
  }

  /** An outdated timer must not cut the next group short. */
  private void forceUnlessDone(CompletableFuture<Void> planned) {
    if (!planned.isDone()) {
      var _ = force();
    }
  }

  /** Ends the wait of the appended blocks, also if the follower has stopped. Runs on the loop. */
  CompletionStage<Void> force() {
    isHurried = false;
    CompletableFuture<Void> forced = nextForce;
    if (forced == null) {
      return CompletableFuture.completedStage(null);
    }
    nextForce = null;
    var _ = follower.request(follower::force).whenComplete((_, _) -> forced.complete(null));
    return forced;
  }

  /** Passes a new block to the follower, which completes {@code durable} if it stores this copy. */
  private CompletionStage<Void> begin(
      long number, Bytes block, BlockLink link, CompletableFuture<BlockLink> durable) {
    if (store.isFailing()) {
      store.write(); // A failing store must not collect further blocks in memory.
    }
    if (isBelow(number, store.height())) {
      return CompletableFuture.completedStage(null);
    }
    if (follower.scope().isOpen()) { // Otherwise, the request fails with the true reason.
      requireAcceptable(number, block, link);
    }
    // The follower is done with a duplicate at once, and with a new block once it is durable.
    CompletableFuture<Void> done = new CompletableFuture<>();
    return follower.request(() -> {
      if (number != store.height()) {
        follower.giveUp(store.height(), number);
      }
      follower.add(new Item(number, block, () -> done.complete(null)));
      follower.then(() -> {
        if (!done.isDone()) {
          var _ = done.thenRun(() -> durable.complete(link));
        }
      });
    });
  }

  private void finish(
      long number, Bytes block, BlockLink link, CompletableFuture<BlockLink> durable) {
    if (!durable.isDone()) {
      requireStored(number, block, link);
      durable.complete(link);
    }
  }

  private void requireAcceptable(long number, Bytes block, BlockLink link) {
    if (!configurations.isMember()) {
      throw new IllegalStateException(
          notPublished(number, "an update has removed this node's organization"));
    }
    Optional<String> undecided = configurations.undecided().map(ChannelObstacles::describe);
    if (undecided.isPresent()) {
      throw new IllegalStateException(notPublished(number, undecided.get()));
    }
    if (number != store.height() && !store.maySkipTo(number, block)) {
      throw new IllegalStateException(
          "block %s of channel '%s' is not published, because block %s is missing"
              .formatted(
                  Long.toUnsignedString(number), channel, Long.toUnsignedString(store.height())));
    }
    if (number == store.height() && !link.follows(number, store.lastHash())) {
      throw new ForkedBlockException(
          channel, number, "its previous hash does not match the store's last block");
    }
    if (store.contradictsJoinBlock(number, link)) {
      throw new ForkedBlockException(channel, number, "it differs from the join block");
    }
    Optional<String> refusal = configurations.refusalOf(number, block);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(notPublished(number, refusal.get()));
    }
  }

  /** Another writer's block may have arrived first, or the store may have failed. */
  private void requireStored(long number, Bytes block, BlockLink link) {
    store.write();
    if (!isBelow(number, store.height())) {
      throw new IllegalStateException(notPublished(number, "the channel is waiting"));
    }
    if (store
        .read(number)
        .filter(
            stored -> link.isKnown() ? link.equals(crypto.linkOf(stored)) : block.equals(stored))
        .isEmpty()) {
      throw new ForkedBlockException(
          channel, number, "the store has another block with this number, or has skipped it");
    }
  }

  private String notPublished(long number, String reason) {
    return "block %s of channel '%s' is not published: %s"
        .formatted(Long.toUnsignedString(number), channel, reason);
  }
}
