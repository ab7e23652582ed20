// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.follower;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.domain.id.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Limits the blocks that the application has published above a gap. The follower holds them until
 * the gap closes, and unlike received blocks, they do not count toward a subscription's limit.
 * Confined to the follower's loop, unless noted otherwise.
 */
final class PublishedAhead {

  /** The approximate memory that a waiting block needs in addition to its content. */
  private static final int OVERHEAD_BYTES = 1_024;

  private final LongSupplier maxBytes;
  private final List<CompletableFuture<Void>> publishers = new ArrayList<>();
  private volatile long bytes;

  PublishedAhead(LongSupplier maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Counts a block until the ledger has taken it or no longer needs it. */
  Item hold(long number, Bytes block) {
    long size = (long) OVERHEAD_BYTES + block.length();
    add(size);
    return new Item(number, block, () -> add(-size));
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the loop writes the field.
  private void add(long size) {
    bytes += size;
  }

  /** Returns whether another block would exceed the limit. Thread-safe. */
  boolean isFull() {
    return bytes >= maxBytes.getAsLong();
  }

  /** Returns a stage that completes at the next call to {@link #wakePublishers}. */
  CompletionStage<Void> nextChance() {
    CompletableFuture<Void> chance = new CompletableFuture<>();
    publishers.add(chance);
    return chance;
  }

  /** Lets the publishers that are waiting for room try again. */
  void wakePublishers() {
    List<CompletableFuture<Void>> woken = List.copyOf(publishers);
    publishers.clear();
    woken.forEach(publisher -> publisher.complete(null));
  }
}
