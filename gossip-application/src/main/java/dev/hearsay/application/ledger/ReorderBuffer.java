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
 * Puts blocks into the order of their unsigned numbers, and skips those that will not come. Bounded
 * by the limit for unread blocks of a channel.
 */
@InternalApi
public final class ReorderBuffer {

  /**
   * A block that waits for lower ones.
   *
   * @param done run when the block was stored, or is not needed
   */
  public record Item(long number, Bytes block, Runnable done) {}

  private final TreeMap<Long, Item> ahead = new TreeMap<>(BlockNumbers.ORDER);

  /**
   * Ranges that will not come, except for blocks that are here already: start, and end exclusive.
   */
  private final TreeMap<Long, Long> givenUp = new TreeMap<>(BlockNumbers.ORDER);

  private long next;

  /**
   * Creates an empty buffer.
   *
   * @param first the number of the first block
   */
  public ReorderBuffer(long first) {
    this.next = first;
  }

  /** Adds a block. For a duplicate, {@code done} runs at once. */
  public void put(Item item) {
    if (isBelow(item.number(), next) || ahead.putIfAbsent(item.number(), item) != null) {
      item.done().run();
    }
  }

  /** Removes the blocks of a range that are still here. The end is exclusive. */
  public void withdraw(long from, long to) {
    SortedMap<Long, Item> fork = ahead.subMap(from, to);
    fork.values().forEach(item -> item.done().run());
    fork.clear();
  }

  /** Skips the missing blocks of a range. The end is exclusive. */
  public void giveUp(long from, long to) {
    givenUp.merge(from, to, BlockNumbers::higher);
  }

  /** The number of blocks that wait for a lower one. */
  public int size() {
    return ahead.size();
  }

  /** Takes the next block in order, if it is here. Skips blocks that will not come. */
  public Optional<Item> poll() {
    Item item = ahead.remove(next);
    while (item == null && passOver()) {
      item = ahead.remove(next);
    }
    if (item != null) {
      next++;
    }
    return Optional.ofNullable(item);
  }

  /**
   * Advances to the next number that is here or may still come.
   *
   * @return whether there was something to skip
   */
  private boolean passOver() {
    while (!givenUp.isEmpty() && !isBelow(next, givenUp.firstEntry().getValue())) {
      givenUp.pollFirstEntry();
    }
    if (givenUp.isEmpty() || isBelow(next, givenUp.firstKey())) {
      return false;
    }
    long end = givenUp.firstEntry().getValue();
    next = ahead.isEmpty() || isBelow(end, ahead.firstKey()) ? end : ahead.firstKey();
    return true;
  }
}
