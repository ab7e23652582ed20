// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.msgstore.BlockWindow;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The blocks that are offered to other peers. Limited in bytes and age, and in count if set.
 *
 * <p>A peer that tells its height is offered what it lacks, but at most as many numbers as fit into
 * one digest: the newest half of them for certain, the others from a random position. So listing
 * them takes the same time however many blocks there are. Any other peer, such as Fabric's, is
 * offered the newest eleven.
 */
final class BlockStore {

  /**
   * How many blocks a Fabric peer stores. If it gets more at a time, it keeps the excess until it
   * ends: pitfalls §A.5.
   */
  private static final int MAX_OFFERED_TO_FABRIC = 11;

  private record Item(long number, Bytes name, Envelope envelope) {}

  private final BlockWindow<Item> window;
  private final BlockSettings.Store bounds;
  private final int maxNames;
  private final Randomness randomness;

  BlockStore(BlockSettings settings, Randomness randomness) {
    BlockSettings.Store store = settings.store();
    int distance = store.maxBlockCount() == 0 ? Integer.MAX_VALUE : store.maxBlockCount();
    this.bounds = store;
    this.window =
        new BlockWindow<>(new MessageStoreSettings(distance, store.maxBytes(), store.ttl()));
    this.maxNames = settings.pull().limits().maxDigests();
    this.randomness = randomness;
  }

  /**
   * Stores a block if there is room, and if it is not too far behind the highest. Copies it out of
   * the larger buffer in which it arrived.
   */
  void add(long number, Envelope envelope, Now now) {
    Envelope own = envelope.compact();
    window.add(number, new Item(number, BlockName.of(number), own), own.weight(), now);
  }

  void dropLowest() {
    window.removeLowest();
  }

  boolean contains(long number) {
    return window.contains(number);
  }

  Optional<Envelope> get(long number) {
    return window.get(number).map(Item::envelope);
  }

  void remove(BlockRange range) {
    window.remove(range.from(), range.to());
  }

  /** Those of the given blocks that are stored, by their numbers. */
  Map<Long, Envelope> get(List<Long> numbers) {
    Map<Long, Envelope> found = new HashMap<>();
    numbers.forEach(number -> get(number).ifPresent(block -> found.put(number, block)));
    return found;
  }

  /** The digests for a peer that tells no height. */
  List<Bytes> newestNames() {
    List<Item> newest = window.newest(1);
    if (newest.isEmpty()) {
      return List.of();
    }
    long highest = newest.getFirst().number();
    long lowest = highest - BlockNumbers.lower(highest, MAX_OFFERED_TO_FABRIC - 1);
    return window.from(lowest, MAX_OFFERED_TO_FABRIC).stream().map(Item::name).toList();
  }

  /** The highest numbers, the highest first. */
  List<Long> newest(int most) {
    return window.newest(most).stream().map(Item::number).toList();
  }

  /** The digests for a peer that lacks nothing below {@code height}. */
  List<Bytes> namesFrom(long height) {
    List<Item> lowest = window.from(height, maxNames + 1);
    List<Item> offered = lowest.size() <= maxNames ? lowest : chosen(lowest.getFirst().number());
    return offered.stream().map(Item::name).toList();
  }

  private List<Item> chosen(long lowest) {
    List<Item> chosen = new ArrayList<>(window.newest((maxNames + 1) / 2));
    long end = chosen.getLast().number();
    long start = lowest + Long.remainderUnsigned(randomness.nextLong(), end - lowest);
    addBelow(end, start, chosen);
    addBelow(start, lowest, chosen);
    return chosen;
  }

  /** Adds the lowest from {@code start} on, as far as there is room and they are below an end. */
  private void addBelow(long end, long start, List<Item> chosen) {
    window.from(start, maxNames - chosen.size()).stream()
        .takeWhile(item -> BlockNumbers.isBelow(item.number(), end))
        .forEach(chosen::add);
  }

  List<Long> numbers() {
    return window.numbers();
  }

  long bytes() {
    return window.bytes();
  }

  /** How full this is. A block may be kept twice as long as usual, no more. */
  List<ResourceUsage> fills(Now now) {
    return List.of(
        new ResourceUsage("bytes of blocks at hand", window.bytes(), bounds.maxBytes()),
        new ResourceUsage(
            "age of a block at hand in ms",
            window.age(now).toMillis(),
            bounds.ttl().multipliedBy(2).toMillis()));
  }

  void expire(Now now) {
    window.expire(now);
  }
}
