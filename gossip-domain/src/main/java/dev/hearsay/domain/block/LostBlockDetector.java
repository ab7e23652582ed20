// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.HIGHEST;
import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when missing blocks are given up, so that no subscriber waits for ever: peers keep blocks
 * for a limited time, and older ones come only from peers with a ledger.
 *
 * <p>Only answers of peers count, so a node that is disconnected gives up nothing.
 *
 * <ul>
 *   <li>Blocks below the first one that arrived here were published before this node joined. They
 *       are given up after {@link BlockSettings#lossPatience}, as far as no peer has them: each
 *       present one has listed what it has, or answered a request for a range without them, and so
 *       has everybody else who claims to have them. Unless a peer that may have them has left
 *       meanwhile and may return, or pushed a newer block and is not known to be in the channel
 *       yet.
 *   <li>All others are given up when they have been the lowest gap for as long as blocks are kept,
 *       whoever claims to have them.
 * </ul>
 */
final class LostBlockDetector {

  /** The largest number of absent peers that are waited for. */
  private static final int MAX_ABSENT = 1_000;

  private final DeliveredBlocks delivered;
  private final BlockPeers peers;
  private final TransferPeers ranges;
  private final Duration lossTimeout;
  private final Duration lifetime;
  private final Map<PkiId, Long> lowestOffers = new LinkedHashMap<>();
  private Set<PkiId> presentPeers = new LinkedHashSet<>();
  private final Map<PkiId, Long> absentSinceNanos = new LinkedHashMap<>();

  /** Whether any block was delivered, and the number of the first. */
  private boolean begun;

  private long firstDelivered;

  /** Whether there is a gap, at which delivered height, and since when. */
  private boolean watching;

  private long stuckAt;
  private long sinceNanos;

  /**
   * Nothing is missing yet.
   *
   * @param ranges what peers have answered to requests for ranges
   */
  LostBlockDetector(
      DeliveredBlocks delivered, BlockPeers peers, TransferPeers ranges, BlockSettings settings) {
    this.delivered = delivered;
    this.peers = peers;
    this.ranges = ranges;
    this.lossTimeout = settings.lossPatience();
    this.lifetime = settings.store().ttl();
  }

  /** A new block is stored, and counts as delivered. */
  void stored(long number) {
    if (!begun) {
      begun = true;
      firstDelivered = number;
    }
  }

  /** A peer of the own organization pushed a block: it may have older ones. */
  void onPushFrom(PkiId peer) {
    if (presentPeers.size() < MAX_ABSENT) {
      presentPeers.add(peer);
    }
  }

  /**
   * A peer has listed all blocks that it has.
   *
   * @param lowest the lowest of them that is not below {@link DeliveredBlocks#height}; the highest
   *     number if there is none
   */
  void onListing(PkiId peer, long lowest, Now now) {
    if (delivered.hasGap()) {
      watch(now);
      lowestOffers.put(peer, lowest);
    }
  }

  /**
   * Called after each listing, and at intervals.
   *
   * @return the number below which everything that is missing is lost; the delivered height if
   *     nothing is
   */
  long lostBelow(Now now) {
    if (!delivered.hasGap()) {
      watching = false;
      presentPeers = new LinkedHashSet<>();
      return delivered.height();
    }
    watch(now);
    updatePeers(
        peers.ofOwnOrg().stream()
            .map(Reachable::pkiId)
            .collect(Collectors.toCollection(LinkedHashSet::new)),
        now);
    BlockRange missing = new BlockRange(stuckAt, delivered.firstAboveGap());
    boolean hasAnyAnswered = !lowestOffers.isEmpty() || ranges.isAnyLacking(stuckAt, now);
    return hasAnyAnswered ? lostBelow(missing, now) : stuckAt;
  }

  private void watch(Now now) {
    if (!watching || stuckAt != delivered.height()) {
      watching = true;
      stuckAt = delivered.height();
      sinceNanos = now.elapsedNanos();
      lowestOffers.clear();
    }
  }

  private void updatePeers(Set<PkiId> alive, Now now) {
    long above = delivered.firstAboveGap();
    presentPeers.stream()
        .filter(peer -> !alive.contains(peer) && absentSinceNanos.size() < MAX_ABSENT)
        .filter(peer -> isBelow(lowestOffers.getOrDefault(peer, stuckAt), above))
        .forEach(peer -> absentSinceNanos.put(peer, now.elapsedNanos()));
    absentSinceNanos.keySet().removeAll(alive);
    absentSinceNanos.values().removeIf(since -> now.hasPassed(lifetime, since));
    presentPeers = alive;
    lowestOffers.keySet().retainAll(alive);
  }

  private long lostBelow(BlockRange missing, Now now) {
    long returned = ranges.lowestPresent(missing);
    if (now.hasPassed(lifetime, sinceNanos)) {
      return returned;
    }
    boolean allHaveAnswered =
        absentSinceNanos.isEmpty()
            && !ranges.mayHaveBelow(returned, missing, now)
            && presentPeers.stream()
                .allMatch(
                    peer -> lowestOffers.containsKey(peer) || ranges.lacks(peer, stuckAt, now));
    return now.hasPassed(lossTimeout, sinceNanos) && allHaveAnswered
        ? higher(stuckAt, lower(firstDelivered, lower(returned, lowestOffer())))
        : stuckAt;
  }

  private long lowestOffer() {
    return lowestOffers.values().stream().min(BlockNumbers.ORDER).orElse(HIGHEST);
  }
}
