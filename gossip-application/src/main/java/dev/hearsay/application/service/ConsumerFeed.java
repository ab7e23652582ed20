// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.store.StoreConfigurations;
import dev.hearsay.application.store.StoreTarget;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Passes a followed channel's stored blocks to its consumer. One thread at a time uses it. */
final class ConsumerFeed {
  private final StoreTarget store;
  private final StoreConfigurations configurations;
  private final Follower follower;
  private final EventLoop loop;
  private final @Nullable BlockFormat format;
  private final BlockConsumer consumer;
  private final GapPolicy gaps;
  private final CallWatch watch;

  /** The last update below the policy's first block that was passed on, or 0. */
  private volatile long lastEarlyUpdate;

  /** Creates a feed that reports each call of the application to {@code watch}. */
  ConsumerFeed(
      StoreTarget store,
      StoreConfigurations configurations,
      Follower follower,
      @Nullable BlockFormat format,
      FollowedChannel.Request request,
      CallWatch watch,
      EventLoop loop) {
    this.store = store;
    this.configurations = configurations;
    this.follower = follower;
    this.loop = loop;
    this.format = format;
    this.consumer = request.consumer();
    this.gaps = request.gaps();
    this.watch = watch;
  }

  /** Returns whether {@link #passNext} has something to pass on. Confined to the loop. */
  boolean hasNext() {
    return isBelow(store.position(), store.durableHeight())
        || afterSkippableGap().isPresent()
        || earlyUpdate().isPresent();
  }

  /** The consumer must decide about an update even if it has asked to start after that update. */
  private Optional<Long> earlyUpdate() {
    return configurations
        .undecided()
        .map(StoreConfigurations.Undecided::block)
        .filter(number -> isBelow(lastEarlyUpdate, number))
        .filter(number -> isBelow(number, lower(gaps.first(), store.durableHeight())));
  }

  private Optional<Long> afterSkippableGap() {
    return follower.afterLostBlocks().filter(store::mayConsumerSkipTo).map(Item::number);
  }

  /**
   * Passes on the next block or gap, and returns false if there is none yet.
   *
   * @throws Exception if the consumer or the store has failed; the next call tries again
   */
  boolean passNext() throws Exception {
    long number = store.position();
    boolean isStored = isBelow(number, store.durableHeight());
    Optional<Long> update = earlyUpdate();
    watch.begin();
    long next;
    try {
      if (update.isPresent()) {
        var _ = pass(update.get());
        lastEarlyUpdate = update.get();
        return true;
      }
      next = isStored ? passStored(number) : skipTo(number, endOfGap(number));
    } finally {
      watch.end();
      Thread.interrupted(); // An interrupt that the application has left is not for the next call.
    }
    if (next != number) {
      loop.call(() -> advanceTo(next));
    }
    return next != number;
  }

  private long passStored(long number) throws Exception {
    return pass(number) ? number + 1 : skipTo(number, endOfHole(number));
  }

  /** Passes on a block, or returns false if the store lacks it. */
  private boolean pass(long number) throws Exception {
    Optional<Bytes> block = store.read(number);
    if (block.isEmpty()) {
      return false;
    }
    consumer.accept(
        number, format == null ? block.get() : format.withoutValidityFlags(block.get()));
    return true;
  }

  /** A store has a hole if the application has appended a later block itself. */
  private long endOfHole(long number) {
    long limit = lower(store.durableHeight(), gaps.requiredFrom());
    if (!isBelow(number, limit)) {
      throw new IllegalStateException(
          "the store does not have the block; restore it, or name a later block with"
              + " GapPolicy.startAt");
    }
    long end = number + 1;
    while (isBelow(end, limit) && store.read(end).isEmpty()) {
      end++;
    }
    return end;
  }

  private long endOfGap(long number) {
    AtomicLong end = new AtomicLong(number);
    if (isBelow(number, gaps.requiredFrom())) {
      // Blocks may have been stored since this thread looked.
      loop.call(() ->
          afterSkippableGap().filter(_ -> !isBelow(number, store.height())).ifPresent(end::set));
    }
    return end.get();
  }

  private long skipTo(long number, long end) {
    if (end != number) {
      gaps.reportSkipped(new BlockRange(number, end));
    }
    return end;
  }

  private void advanceTo(long number) {
    store.advanceTo(number);
    if (isBelow(store.height(), number)) {
      follower.resume();
    }
  }
}
