// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds blocks that do not belong to the chain of their channel: each block contains the hash of
 * the one before it.
 *
 * <p>Delivered blocks that follow each other were compared already, so hashes are needed only
 * beside gaps: of the last block below a gap, and the one that the first block above it names. They
 * are kept for the lowest {@value #MAX_GAPS} gaps; beside others nothing is compared. The last
 * {@value #MAX_RECENT} blocks are remembered as well, to recognize them when they are published
 * again.
 *
 * <p>If two blocks contradict each other across a gap, the one that continues the ledger is right:
 * {@link #displacesNext}. So a block that arrives too early cannot keep the right ones out.
 */
final class HashChain {

  static final int MAX_GAPS = 1_000;
  static final int MAX_RECENT = 1_000;

  private final DeliveredBlocks delivered;

  /** The hashes of delivered blocks whose next one is missing. */
  private final TreeMap<Long, Bytes> hashes = new TreeMap<>(BlockNumbers.ORDER);

  /** What delivered blocks name as the hash of the previous one, which is missing. */
  private final TreeMap<Long, Bytes> previousHashes = new TreeMap<>(BlockNumbers.ORDER);

  /** The last delivered blocks, the oldest first. */
  private final Map<Long, BlockLink> recent = BoundedCollections.map(MAX_RECENT);

  HashChain(DeliveredBlocks delivered) {
    this.delivered = delivered;
  }

  /**
   * Why a block does not belong to the chain, as far as its neighbours are known; empty if it may.
   * For a number that was delivered, the block must be the same.
   */
  Optional<String> problemWith(long number, BlockLink link) {
    if (!link.isKnown()) {
      return Optional.empty();
    }
    if (differs(hashOf(number), link.hash())) {
      return Optional.of("another block with this number is known");
    }
    if (!isFirstOfChain(number, link) && differs(hashOf(number - 1), link.previousHash())) {
      return Optional.of("it does not contain the hash of the block before it");
    }
    return differs(previousHashOf(number + 1), link.hash()) && !displacesNext(number, link)
        ? Optional.of("the block after it does not contain its hash")
        : Optional.empty();
  }

  private static boolean isFirstOfChain(long number, BlockLink link) {
    return number == 0 || (number == 1 && link.hasZerosAsPrevious());
  }

  /**
   * Whether a block continues the ledger, and the next one, which arrived before it, does not
   * belong to the same chain.
   */
  boolean displacesNext(long number, BlockLink link) {
    return number == delivered.height()
        && link.isKnown()
        && differs(previousHashOf(number + 1), link.hash());
  }

  /** Null if it is not known. */
  private @Nullable Bytes hashOf(long number) {
    Bytes hash = hashes.get(number);
    BlockLink link = recent.get(number);
    return hash == null && link != null ? link.hash() : hash;
  }

  /** Null if it is not known. */
  private @Nullable Bytes previousHashOf(long number) {
    Bytes hash = previousHashes.get(number);
    BlockLink link = recent.get(number);
    return hash == null && link != null ? link.previousHash() : hash;
  }

  private static boolean differs(@Nullable Bytes known, Bytes other) {
    return known != null && !known.equals(other);
  }

  /** A block that was delivered earlier, or is in the ledger, is at hand again. */
  void remember(long number, BlockLink link) {
    if (link.isKnown()) {
      recent.put(number, link);
    }
  }

  /** A block was delivered. */
  void add(long number, BlockLink link) {
    remember(number, link);
    hashes.remove(number - 1);
    previousHashes.remove(number + 1);
    if (link.isKnown()) {
      if (!delivered.isPast(number + 1)) {
        hashes.put(number, link.hash());
      }
      if (!delivered.isPast(number - 1)) {
        previousHashes.put(number, link.previousHash());
      }
    }
    forgetClosedGaps();
  }

  /**
   * The last block of the ledger has this hash.
   *
   * @param height the height of the ledger, which {@link DeliveredBlocks} know already
   */
  void ledgerEndsWith(long height, Bytes hash) {
    if (height == delivered.height() && height != 0 && !hash.isEmpty()) {
      hashes.put(height - 1, hash.compact());
    }
    forgetClosedGaps();
  }

  /**
   * Whether the block above a ledger was delivered already, and does not continue the ledger. Only
   * blocks above the lowest gap count, because no others can be withdrawn.
   */
  boolean contradictsLedger(long height, Bytes hash) {
    return !hash.isEmpty()
        && isBelow(delivered.height(), height)
        && differs(previousHashOf(height), hash);
  }

  /** Blocks are not delivered any more. */
  void remove(BlockRange range) {
    hashes.subMap(range.from(), range.to()).clear();
    previousHashes.subMap(range.from(), range.to()).clear();
    recent.keySet().removeIf(n -> !isBelow(n, range.from()) && isBelow(n, range.to()));
  }

  private void forgetClosedGaps() {
    long height = delivered.height();
    if (height != 0) {
      hashes.headMap(height - 1).clear();
      previousHashes.headMap(height).clear();
    }
    while (hashes.size() > MAX_GAPS) {
      hashes.pollLastEntry();
    }
    while (previousHashes.size() > MAX_GAPS) {
      previousHashes.pollLastEntry();
    }
  }
}
