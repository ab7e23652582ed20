// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A sliding window over a channel's newest blocks. It holds the blocks whose numbers are within a
 * fixed distance of the highest number.
 *
 * <p>Duplicates and blocks that are too far behind are rejected. Adding a higher number evicts the
 * blocks that fall out of the window. If the size limit is exceeded, the lowest-numbered blocks are
 * evicted. The window does not remember evicted blocks. Block numbers are unsigned.
 *
 * <p>Lookups take constant time, and insertions and removals take logarithmic time. Owned by one
 * channel.
 *
 * @param <M> the type of the blocks
 */
public final class BlockWindow<M> {

  private record Slot<M>(M block, int weight, long addedNanos) {}

  private final MessageStoreSettings settings;
  private final LinkedHashMap<Long, Slot<M>> slots = new LinkedHashMap<>();
  private final TreeSet<Long> numbers = new TreeSet<>(BlockNumbers.ORDER);
  private long bytes;

  /**
   * Creates an empty window.
   *
   * @param settings the limits. Here, {@code maxEntries} is the maximum distance from the highest
   *     block. As with Fabric's {@code maxBlockCountToStore}, the window holds one more block than
   *     this value
   */
  public BlockWindow(MessageStoreSettings settings) {
    this.settings = settings;
  }

  /**
   * Adds a block.
   *
   * @param number the unsigned block number
   * @param weight the block's size in bytes
   * @return {@code REFUSED} if {@link #wouldAccept} is false, or {@code FULL} if the block is
   *     larger than the window or would fit only by evicting higher blocks
   */
  public AddResult add(long number, M block, int weight, Now now) {
    if (!wouldAccept(number)) {
      return AddResult.REFUSED;
    }
    if (weight > settings.maxBytes()) {
      return AddResult.FULL;
    }
    slots.put(number, new Slot<>(block, weight, now.elapsedNanos()));
    numbers.add(number);
    bytes += weight;
    displaceDistant();
    dropLowestForRoom();
    return contains(number) ? AddResult.ADDED : AddResult.FULL;
  }

  /** Replaces a stored block with a lighter value, which expires at the same time. */
  public void replace(long number, M block, int weight) {
    Slot<M> old = at(number);
    slots.put(number, new Slot<>(block, weight, old.addedNanos()));
    bytes += weight - old.weight();
  }

  /**
   * Returns whether the block with this number is not yet stored and is not too far behind the
   * highest block. A result of true does not guarantee that there is room for the block.
   */
  public boolean wouldAccept(long number) {
    return !contains(number) && (numbers.isEmpty() || !isTooFarBehind(number, numbers.last()));
  }

  /** Returns whether the block with this number is stored. */
  public boolean contains(long number) {
    return slots.containsKey(number);
  }

  /** Returns the block with this number, if it is stored. */
  public Optional<M> get(long number) {
    return Optional.ofNullable(slots.get(number)).map(Slot::block);
  }

  /** Returns the numbers of the stored blocks in ascending order. */
  public List<Long> numbers() {
    return List.copyOf(numbers);
  }

  /**
   * Returns the lowest-numbered blocks at or above {@code number}, in ascending order. The running
   * time depends on the number of blocks requested, not on the number stored.
   *
   * @param limit the maximum number of blocks to return
   */
  public List<M> from(long number, int limit) {
    return first(numbers.tailSet(number).iterator(), limit);
  }

  /**
   * Returns the highest-numbered blocks in descending order.
   *
   * @param limit the maximum number of blocks to return
   */
  public List<M> newest(int limit) {
    return first(numbers.descendingIterator(), limit);
  }

  private List<M> first(Iterator<Long> ordered, int limit) {
    List<M> blocks = new ArrayList<>();
    while (blocks.size() < limit && ordered.hasNext()) {
      blocks.add(at(ordered.next()).block());
    }
    return blocks;
  }

  /** Returns the number of stored blocks. */
  public int size() {
    return slots.size();
  }

  /** Returns the total size of the stored blocks in bytes. */
  public long bytes() {
    return bytes;
  }

  /**
   * Removes a range of blocks.
   *
   * @param from the first number, inclusive
   * @param to the end of the range, exclusive
   */
  public void remove(long from, long to) {
    Long next = numbers.ceiling(from);
    while (next != null && BlockNumbers.isBelow(next, to)) {
      remove(next);
      next = numbers.ceiling(from);
    }
  }

  /** Removes the lowest-numbered block, if there is one. */
  public void removeLowest() {
    if (!numbers.isEmpty()) {
      remove(numbers.first());
    }
  }

  /** Removes blocks that are older than the time to live. */
  public void expire(Now now) {
    Map.Entry<Long, Slot<M>> oldest = slots.firstEntry();
    while (oldest != null && isExpired(oldest.getValue(), now)) {
      remove(oldest.getKey());
      oldest = slots.firstEntry();
    }
  }

  private boolean isExpired(Slot<M> slot, Now now) {
    return settings.expires() && now.since(slot.addedNanos()).compareTo(settings.ttl()) > 0;
  }

  private Slot<M> at(long number) {
    return Objects.requireNonNull(slots.get(number));
  }

  private boolean isTooFarBehind(long number, long highest) {
    return BlockNumbers.isBelow(number, highest)
        && BlockNumbers.isBelow(settings.maxEntries(), highest - number);
  }

  private void displaceDistant() {
    while (isTooFarBehind(numbers.first(), numbers.last())) {
      remove(numbers.first());
    }
  }

  private void dropLowestForRoom() {
    while (bytes > settings.maxBytes()) {
      remove(numbers.first());
    }
  }

  private void remove(long number) {
    Slot<M> removed = slots.remove(number);
    if (removed != null) {
      numbers.remove(number);
      bytes -= removed.weight();
    }
  }

  /** Returns the age of the oldest block, or zero if the window is empty. */
  public Duration age(Now now) {
    Map.Entry<Long, Slot<M>> oldest = slots.firstEntry();
    return oldest == null ? Duration.ZERO : now.since(oldest.getValue().addedNanos());
  }
}
