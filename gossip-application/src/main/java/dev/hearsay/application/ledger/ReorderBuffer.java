// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sorts blocks by their unsigned numbers and skips blocks that will never arrive. Its size is
 * bounded by the channel's limit on unread blocks.
 */
@InternalApi
public final class ReorderBuffer {

  /**
   * A block that is waiting for earlier blocks.
   *
   * @param done the action to run once the block has been stored or is no longer needed
   */
  public record Item(long number, Bytes block, Runnable done) {}

  private final TreeMap<Long, Item> ahead = new TreeMap<>(BlockNumbers.ORDER);

  /**
   * The ranges to skip, from start (inclusive) to end (exclusive). Blocks that are already buffered
   * are not skipped.
   */
  private final TreeMap<Long, Long> skipped = new TreeMap<>(BlockNumbers.ORDER);

  private long next;

  /**
   * Creates an empty buffer.
   *
   * @param first the number of the first block
   */
  public ReorderBuffer(long first) {
    this.next = first;
  }

  /** Adds a block. If it is a duplicate, {@code done} runs immediately. */
  public void put(Item item) {
    if (isBelow(item.number(), next) || ahead.putIfAbsent(item.number(), item) != null) {
      item.done().run();
    }
  }

  /** Removes the buffered blocks in a range. The end is exclusive. */
  public void withdraw(long from, long to) {
    SortedMap<Long, Item> fork = ahead.subMap(from, to);
    fork.values().forEach(item -> item.done().run());
    fork.clear();
  }

  /** Skips the missing blocks in a range. The end is exclusive. */
  public void giveUp(long from, long to) {
    skipped.merge(from, to, BlockNumbers::higher);
  }

  /** Returns the number of blocks that are waiting for an earlier block. */
  public int size() {
    return ahead.size();
  }

  /**
   * Removes and returns the next block in order, if it has arrived. Skips blocks that will never
   * arrive.
   */
  public Optional<Item> poll() {
    Item item = ahead.remove(next);
    while (item == null && skipGap()) {
      item = ahead.remove(next);
    }
    if (item != null) {
      next++;
    }
    return Optional.ofNullable(item);
  }

  /**
   * Advances to the next block that is buffered or may still arrive.
   *
   * @return whether any blocks were skipped
   */
  private boolean skipGap() {
    while (!skipped.isEmpty() && !isBelow(next, skipped.firstEntry().getValue())) {
      skipped.pollFirstEntry();
    }
    if (skipped.isEmpty() || isBelow(next, skipped.firstKey())) {
      return false;
    }
    long end = skipped.firstEntry().getValue();
    next = ahead.isEmpty() || isBelow(end, ahead.firstKey()) ? end : ahead.firstKey();
    return true;
  }
}
