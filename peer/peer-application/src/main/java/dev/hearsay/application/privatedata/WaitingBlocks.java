// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.TransientStore.Purge;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A memory-bounded queue of the blocks, from all channels, that a transient store has yet to
 * process. Thread-safe.
 */
final class WaitingBlocks {

  /** The approximate memory used by one transaction ID or key hash. */
  private static final int PART_BYTES = 128;

  private final long maxBytes;

  /** The channels that have waiting blocks, in the order of their turns. */
  private final Map<ChannelId, Deque<WaitingBlock>> queues = new LinkedHashMap<>();

  private long bytes;

  WaitingBlocks(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * The information that a transient store needs about a block.
   *
   * @param gap null for a block. Otherwise, this is only the news that the store may have missed
   *     the preceding blocks, and the value is their source
   */
  record WaitingBlock(
      ChannelId channel,
      long number,
      List<String> txIds,
      List<Purge> purges,
      @Nullable BlockReader gap) {

    /**
     * Returns a block with the highest possible number. Processing this block expires all data in
     * the channel.
     */
    static WaitingBlock afterAll(ChannelId channel) {
      return new WaitingBlock(channel, BlockNumbers.HIGHEST, List.of(), List.of(), /* gap= */ null);
    }

    boolean isAfterAll() {
      return number == BlockNumbers.HIGHEST;
    }

    private long bytes() {
      long keys = purges.stream().mapToLong(purge -> purge.keys().size()).sum();
      return PART_BYTES * (1 + txIds.size() + keys);
    }
  }

  /**
   * Adds a block. If the queue then exceeds its memory limit, all queued blocks are replaced by one
   * placeholder block per channel. Each placeholder expires all of its channel's data.
   */
  synchronized void add(WaitingBlock block) {
    boolean isAlone = isEmpty();
    queues.computeIfAbsent(block.channel(), _ -> new ArrayDeque<>()).add(block);
    bytes += block.bytes();
    if (bytes > maxBytes && !isAlone) {
      queues.replaceAll((channel, _) -> new ArrayDeque<>(List.of(WaitingBlock.afterAll(channel))));
      bytes = (long) PART_BYTES * queues.size();
    }
  }

  /**
   * Passes each channel's blocks to {@code action} in order. If the action fails, the block stays
   * at the head of its channel's queue, and the failure is thrown once the other channels are done.
   * However, if the action fails because the operation is unsupported, it can never succeed, so the
   * block is removed. Only one thread at a time may call this method.
   */
  void forEach(Consumer<WaitingBlock> action) {
    Map<ChannelId, RuntimeException> failures = new LinkedHashMap<>();
    for (var next = first(failures.keySet()); next != null; next = first(failures.keySet())) {
      try {
        action.accept(next);
      } catch (UnsupportedOperationException never) {
        remove(next);
        throw never;
      } catch (RuntimeException failure) {
        failures.put(next.channel(), failure);
        continue;
      }
      remove(next);
    }
    if (!failures.isEmpty()) {
      throw failures.values().iterator().next();
    }
  }

  synchronized boolean isEmpty() {
    return queues.isEmpty();
  }

  /** Returns whether the store may have data that a channel's waiting blocks purge. */
  synchronized boolean mayPurge(ChannelId channel) {
    return Stream.ofNullable(queues.get(channel))
        .flatMap(Deque::stream)
        .anyMatch(block -> block.gap() != null || block.isAfterAll() || !block.purges().isEmpty());
  }

  private synchronized @Nullable WaitingBlock first(Set<ChannelId> failed) {
    for (Deque<WaitingBlock> queue : queues.values()) {
      if (!failed.contains(queue.getFirst().channel())) {
        return queue.getFirst();
      }
    }
    return null;
  }

  /** Removes a block, and gives the other channels their turn. */
  @SuppressWarnings("ReferenceEquality") // The block may have been replaced in the meantime.
  private synchronized void remove(WaitingBlock block) {
    Deque<WaitingBlock> queue = Objects.requireNonNull(queues.remove(block.channel()));
    if (queue.getFirst() == block) {
      bytes -= queue.removeFirst().bytes();
    }
    if (!queue.isEmpty()) {
      queues.put(block.channel(), queue);
    }
  }
}
