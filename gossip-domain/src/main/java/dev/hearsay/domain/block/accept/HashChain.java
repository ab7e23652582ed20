// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects blocks that do not belong to the channel's chain, in which each block contains the hash
 * of its predecessor.
 *
 * <p>Consecutive delivered blocks have already been compared, so hashes are needed only at the
 * edges of a gap: the hash of the last block below the gap, and the previous-block hash in the
 * first block above it. These hashes are kept for the lowest {@value #MAX_GAPS} gaps. Blocks next
 * to any other gap are not compared. The last {@value #MAX_RECENT} blocks are also remembered, so
 * that they can be recognized if they are published again.
 *
 * <p>If two blocks conflict at the edge of a gap, the block that extends the ledger wins (see
 * {@link #displacesNext}). A block from a fork therefore cannot lock out the correct blocks by
 * arriving first.
 */
final class HashChain {

  static final int MAX_GAPS = 1_000;
  static final int MAX_RECENT = 1_000;

  private final DeliveredBlocks delivered;

  /** The hashes of delivered blocks whose successor is missing. */
  private final TreeMap<Long, Bytes> hashes = new TreeMap<>(BlockNumbers.ORDER);

  /** The previous-block hashes of delivered blocks whose predecessor is missing. */
  private final TreeMap<Long, Bytes> previousHashes = new TreeMap<>(BlockNumbers.ORDER);

  /** The most recently delivered blocks, oldest first. */
  private final Map<Long, BlockLink> recent = BoundedCollections.map(MAX_RECENT);

  HashChain(DeliveredBlocks delivered) {
    this.delivered = delivered;
  }

  /**
   * Returns the reason why a block does not belong to the chain, or empty if the block is
   * consistent with its known neighbors. If a block with this number was already delivered, the two
   * blocks must be identical.
   */
  Optional<String> problemWith(long number, BlockLink link) {
    if (!link.isKnown()) {
      return Optional.empty();
    }
    if (differs(hashOf(number), link.hash())) {
      return Optional.of("another block with this number is known");
    }
    if (number != 0
        && !link.follows(number, Objects.requireNonNullElse(hashOf(number - 1), Bytes.EMPTY))) {
      return Optional.of("its previous hash does not match the preceding block");
    }
    return differs(previousHashOf(number + 1), link.hash()) && !displacesNext(number, link)
        ? Optional.of("its hash does not match the previous hash in the next block")
        : Optional.empty();
  }

  /**
   * Returns whether the block extends the ledger but conflicts with the next block, which arrived
   * earlier.
   */
  boolean displacesNext(long number, BlockLink link) {
    return number == delivered.height()
        && link.isKnown()
        && differs(previousHashOf(number + 1), link.hash());
  }

  /** Returns the block's hash, or null if it is unknown. */
  private @Nullable Bytes hashOf(long number) {
    Bytes hash = hashes.get(number);
    BlockLink link = recent.get(number);
    return hash == null && link != null ? link.hash() : hash;
  }

  /** Returns the block's previous-block hash, or null if it is unknown. */
  private @Nullable Bytes previousHashOf(long number) {
    Bytes hash = previousHashes.get(number);
    BlockLink link = recent.get(number);
    return hash == null && link != null ? link.previousHash() : hash;
  }

  private static boolean differs(@Nullable Bytes known, Bytes other) {
    return known != null && !known.equals(other);
  }

  /** Remembers the hashes of a block that was delivered earlier or is in the ledger. */
  void remember(long number, BlockLink link) {
    if (link.isKnown()) {
      recent.put(number, link);
    }
  }

  /** Records a delivered block. */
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
   * Records the hash of the last block in the ledger.
   *
   * @param height the ledger height, which must already have been passed to {@link DeliveredBlocks}
   */
  void ledgerEndsWith(long height, Bytes hash) {
    if (height == delivered.height() && height != 0 && !hash.isEmpty()) {
      hashes.put(height - 1, hash.compact());
    }
    forgetClosedGaps();
  }

  /**
   * Returns whether an already delivered block directly follows the ledger's last block but does
   * not contain that block's hash. Only blocks above the lowest gap are considered, because no
   * others can be withdrawn.
   */
  boolean contradictsLedger(long height, Bytes hash) {
    return !hash.isEmpty()
        && isBelow(delivered.height(), height)
        && differs(previousHashOf(height), hash);
  }

  /** Forgets the hashes of withdrawn blocks. */
  void remove(BlockRange range) {
    hashes.subMap(range.from(), range.to()).clear();
    previousHashes.subMap(range.from(), range.to()).clear();
    recent.keySet().removeIf(n -> !isBelow(n, range.from()) && isBelow(n, range.to()));
  }

  private void forgetClosedGaps() {
    long height = delivered.height();
    if (height != 0) {
      forgetBelow(height - 1, hashes);
      forgetBelow(height, previousHashes);
    }
    while (hashes.size() > MAX_GAPS) {
      hashes.pollLastEntry();
    }
    while (previousHashes.size() > MAX_GAPS) {
      previousHashes.pollLastEntry();
    }
  }

  private static void forgetBelow(long number, NavigableMap<Long, Bytes> known) {
    while (known.lowerKey(number) != null) {
      known.pollFirstEntry();
    }
  }
}
