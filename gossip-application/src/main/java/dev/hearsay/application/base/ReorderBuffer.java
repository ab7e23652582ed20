// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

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
  public record Item(long number, Bytes block, Runnable done) {
    /** Creates an item for a block that the node did not deliver. */
    public Item(long number, Bytes block) {
      this(number, block, () -> {});
    }
  }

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

  /** Returns the lowest block that is waiting for an earlier block. */
  public Optional<Item> lowest() {
    return Optional.ofNullable(ahead.firstEntry()).map(Map.Entry::getValue);
  }

  /** Returns the blocks that are waiting for an earlier block, in order. */
  public List<Item> waiting() {
    return List.copyOf(ahead.values());
  }

  /** Returns whether the next block in order has arrived. */
  public boolean hasNext() {
    return ahead.containsKey(next);
  }

  /**
   * Removes and returns the next block in order, if it has arrived. If all blocks below the lowest
   * buffered block will never arrive, returns that block instead.
   *
   * @param maySkipTo decides whether a block may be returned although earlier blocks are missing
   */
  public Optional<Item> poll(Predicate<Item> maySkipTo) {
    Optional<Item> due = hasNext() ? lowest() : afterLostBlocks().filter(maySkipTo);
    due.ifPresent(item -> {
      ahead.pollFirstEntry();
      next = item.number() + 1;
    });
    return due;
  }

  /** Returns the lowest buffered block if blocks are missing before it, and none will arrive. */
  public Optional<Item> afterLostBlocks() {
    return lowest().filter(item -> !hasNext() && !isBelow(firstExpected(), item.number()));
  }

  /**
   * Takes back the block that {@link #poll} returned last, because it was not stored. The node
   * considers the block delivered, so it will not deliver another one with that number.
   *
   * @param height the number of the block that is still needed next
   */
  public void discard(Item item, long height) {
    next = height;
    giveUp(item.number(), item.number() + 1);
    item.done().run();
  }

  /** Takes back the block that {@link #poll} returned last, and will return it again. */
  public void putBack(Item item, long height) {
    next = height;
    put(item);
  }

  /** Returns whether the next block will never arrive. */
  public boolean isNextGivenUp() {
    return firstExpected() != next;
  }

  /** Returns the lowest missing number that has not been given up. */
  private long firstExpected() {
    skipped.values().removeIf(end -> !isBelow(next, end));
    long expected = next;
    for (Map.Entry<Long, Long> range : skipped.entrySet()) {
      if (!isBelow(expected, range.getKey())) {
        expected = higher(expected, range.getValue());
      }
    }
    return expected;
  }
}
