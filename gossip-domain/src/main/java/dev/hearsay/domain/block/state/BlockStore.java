// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.msgstore.BlockWindow;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The blocks that this node offers to other peers, limited by total size, by age, and optionally by
 * count. The stores of all channels also share a {@link MemoryBudget}.
 *
 * <p>Blocks that are in the ledger leave the heap, except for the newest ones. The store continues
 * to offer the last of these <em>released</em> blocks, which are then read from the ledger.
 *
 * <p>A peer that reports its height is offered the blocks it is missing, up to the number that fits
 * in one digest message. If the peer is missing more than that, half of the message lists the
 * newest blocks, and the other half lists older blocks starting at a random position. The time to
 * build the message therefore does not depend on the number of stored blocks. Peers that do not
 * report a height, such as Fabric peers, are offered the newest eleven blocks.
 */
public final class BlockStore implements MemoryBudget.Holder {

  /**
   * The number of blocks that a Fabric peer stores. If a Fabric peer receives more blocks than this
   * at once, the extra blocks stay in its memory until its process exits (pitfalls §A.5).
   */
  private static final int MAX_OFFERED_TO_FABRIC = 11;

  /**
   * The size of the store above which committed blocks are released. Larger blocks become garbage
   * as soon as they are committed, usually before the collector has had to copy them.
   */
  private static final int MAX_COMMITTED_BYTES = 1 << 20;

  /** The approximate memory that a released block still uses. */
  private static final int RELEASED_BYTES = 256;

  /** A block, whose envelope is null once the block is released. */
  private record Item(long number, Bytes name, int size, @Nullable Envelope envelope) {}

  private final BlockWindow<Item> window;
  private final BlockSettings.Store bounds;
  private final int maxNames;
  private final Randomness randomness;
  private final MemoryBudget budget;
  private long ledgerHeight;

  /** No block below this number is in memory. */
  private long releasedBelow;

  public BlockStore(BlockSettings settings, Randomness randomness, MemoryBudget budget) {
    BlockSettings.Store store = settings.store();
    int distance = store.maxBlockCount() == 0 ? Integer.MAX_VALUE : store.maxBlockCount();
    this.bounds = store;
    this.window =
        new BlockWindow<>(new MessageStoreSettings(distance, store.maxBytes(), store.ttl()));
    this.maxNames = settings.pull().limits().maxDigests();
    this.randomness = randomness;
    this.budget = budget;
  }

  /**
   * Stores a block if there is room and the block is not too far behind the highest block. The
   * block is copied out of the larger buffer in which it arrived.
   */
  public void add(long number, Envelope envelope, Now now) {
    Envelope own = envelope.compact();
    window.add(
        number, new Item(number, BlockName.of(number), own.weight(), own), own.weight(), now);
    releasedBelow = BlockNumbers.lower(releasedBelow, number);
    releaseCommitted();
    budget.enforce(now);
  }

  /** Records that the blocks below the height can be read from the ledger. */
  public void ledgerHolds(long height) {
    ledgerHeight = height;
    releaseCommitted();
  }

  private void releaseCommitted() {
    while (window.bytes() > MAX_COMMITTED_BYTES) {
      List<Item> lowest = window.from(releasedBelow, 1);
      if (lowest.isEmpty() || !BlockNumbers.isBelow(lowest.getFirst().number(), ledgerHeight)) {
        break;
      }
      release(lowest.getFirst());
    }
    budget.resize(this, window.bytes());
  }

  /** Also forgets much older blocks, because a peer that is so far behind requests ranges. */
  private void release(Item block) {
    long number = block.number();
    window.replace(
        number,
        new Item(number, block.name(), block.size(), null),
        Math.min(block.size(), RELEASED_BYTES));
    window.remove(0, number - BlockNumbers.lower(number, DeliveredBlocks.FAR));
    releasedBelow = number + 1;
  }

  @Override
  public void evict(PkiId none, Now now) {
    window.removeLowest();
    budget.resize(this, window.bytes());
  }

  public boolean contains(long number) {
    return window.contains(number);
  }

  /** Returns the size of a block, or 0 if the block is not offered. */
  public int sizeOf(long number) {
    return window.get(number).map(Item::size).orElse(0);
  }

  /** Returns a block if it is in memory. */
  public Optional<Envelope> get(long number) {
    return window.get(number).map(Item::envelope);
  }

  public void remove(BlockRange range) {
    window.remove(range.from(), range.to());
    budget.resize(this, window.bytes());
  }

  /** Returns the requested blocks that are in memory, keyed by block number. */
  public Map<Long, Envelope> get(List<Long> numbers) {
    Map<Long, Envelope> found = new HashMap<>();
    numbers.forEach(number -> get(number).ifPresent(block -> found.put(number, block)));
    return found;
  }

  /** Returns the digests to offer to a peer that does not report its height. */
  public List<Bytes> newestNames() {
    List<Item> newest = window.newest(1);
    if (newest.isEmpty()) {
      return List.of();
    }
    long highest = newest.getFirst().number();
    long lowest = highest - BlockNumbers.lower(highest, MAX_OFFERED_TO_FABRIC - 1);
    return window.from(lowest, MAX_OFFERED_TO_FABRIC).stream().map(Item::name).toList();
  }

  /** Returns the highest block numbers in descending order. */
  public List<Long> newest(int limit) {
    return window.newest(limit).stream().map(Item::number).toList();
  }

  /** Returns the digests to offer to a peer that has no missing blocks below {@code height}. */
  public List<Bytes> namesFrom(long height) {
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

  /** Adds blocks from {@code start} up to but excluding {@code end}, until the digest is full. */
  private void addBelow(long end, long start, List<Item> chosen) {
    window.from(start, maxNames - chosen.size()).stream()
        .takeWhile(item -> BlockNumbers.isBelow(item.number(), end))
        .forEach(chosen::add);
  }

  public List<Long> numbers() {
    return window.numbers();
  }

  public long bytes() {
    return window.bytes();
  }

  /**
   * Returns the store's total size and the age of its oldest block, each with its limit. The limit
   * reported for the age is twice the time to live of a block.
   */
  public List<ResourceUsage> usages(Now now) {
    return List.of(
        new ResourceUsage("bytes of cached blocks", window.bytes(), bounds.maxBytes()),
        new ResourceUsage(
            "age of a cached block in ms",
            window.age(now).toMillis(),
            bounds.ttl().multipliedBy(2).toMillis()));
  }

  public void expire(Now now) {
    window.expire(now);
    budget.resize(this, window.bytes());
  }
}
