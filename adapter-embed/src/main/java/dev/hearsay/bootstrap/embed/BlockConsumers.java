// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Passes each channel's blocks to the application's consumer, and tracks which threads are running
 * a consumer.
 */
final class BlockConsumers implements CommitListener {
  private final Map<ChannelId, Consumer<LedgerBlock>> consumers;
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();

  /** Creates an instance with the consumers for all channels that the node joins. */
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
   * Checks that the caller is not a block consumer, because a consumer would deadlock waiting for
   * itself.
   *
   * @throws IllegalStateException if called from a block consumer
   */
  void requireOtherThread(String action) {
    if (running.contains(Thread.currentThread())) {
      throw new IllegalStateException(
          "a block consumer cannot " + action + ": do it on another thread");
    }
  }
}
