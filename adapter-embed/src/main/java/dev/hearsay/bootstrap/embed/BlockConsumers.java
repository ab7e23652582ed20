// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Passes the blocks of each channel to the embedder's consumer, and knows when one is running. */
final class BlockConsumers implements CommitListener {
  private final Map<ChannelId, Consumer<LedgerBlock>> consumers;
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();

  /** Consumers for all channels that the node joins. */
  BlockConsumers(Map<ChannelId, Consumer<LedgerBlock>> consumers) {
    this.consumers = Map.copyOf(consumers);
  }

  @Override
  public void committing(ChannelId channel, long number, Bytes block) {
    Consumer<LedgerBlock> consumer = consumers.get(channel);
    if (consumer != null) {
      running.add(Thread.currentThread());
      try {
        consumer.accept(new LedgerBlock(channel, number, block));
      } finally {
        running.remove(Thread.currentThread());
      }
    }
  }

  /**
   * Checks that no consumer makes this call, which would wait for itself.
   *
   * @throws IllegalStateException if one does
   */
  void requireOtherThread(String action) {
    if (running.contains(Thread.currentThread())) {
      throw new IllegalStateException(
          "a consumer of blocks cannot " + action + ": do it on another thread");
    }
  }
}
