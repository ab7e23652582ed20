// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import static dev.hearsay.domain.id.BlockNumbers.HIGHEST;
import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.transfer.TransferPeers;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to skip missing blocks, so that subscribers do not wait forever. Peers keep blocks
 * for a limited time, and older blocks are available only from peers that have a ledger.
 *
 * <p>The decision is based only on responses from peers, so a disconnected node never skips blocks.
 *
 * <ul>
 *   <li>{@link #lostBeforeJoining}: Blocks below the first block that this node received were
 *       published before the node joined. They are skipped after {@code BlockSettings.lossPatience}
 *       if no peer has them. To establish this, the node needs a response from every live peer in
 *       the local organization and from every other peer that claims to have the blocks. Each
 *       response must be either a list of the peer's blocks or a range response that omits the
 *       missing blocks. The node keeps waiting if a peer that may have the blocks has left and
 *       could return. It also keeps waiting if a peer has pushed a newer block but is not yet known
 *       to be in the channel, or if the crypto adapter is failing on the peers' heights.
 *   <li>{@link #hasGapExpired}: Any other missing blocks are skipped once their gap has remained
 *       the lowest gap for as long as blocks are stored (their time to live). This happens even if
 *       peers claim to have the blocks.
 * </ul>
 *
 * <p>Both waits start over while this node can ask nobody, because it has no live peer or its
 * process is frozen, and whenever it cannot verify one of the gap's blocks. A block that a live
 * peer has returned in a range is never skipped until that peer responds that it no longer has the
 * block.
 */
final class LostBlockDetector {

  /** The maximum number of peers to wait for. */
  private static final int MAX_PEERS = 1_000;

  private final DeliveredBlocks delivered;
  private final BlockPeers peers;
  private final TransferPeers ranges;
  private final Duration lossTimeout;
  private final Duration lifetime;

  /** The time between two checks that shows that the process was frozen. */
  private final Duration frozenAfter;

  private final Map<PkiId, Long> lowestOffers = new LinkedHashMap<>();

  /**
   * The peers that may have had the gap's blocks at the last check, or have pushed a block since,
   * with the number below which they may have blocks.
   */
  private final Map<PkiId, Long> possibleHolders = new LinkedHashMap<>();

  private final Map<PkiId, Long> absentSinceNanos = new LinkedHashMap<>();

  /** The number of the first block that this node received, or null if it has received none. */
  private @Nullable Long firstDelivered;

  /** Whether the next two fields describe the current lowest gap. */
  private boolean isWatchingGap;

  private long gapStart;
  private long waitingSinceNanos;
  private long checkedNanos;

  /** When the crypto adapter last failed on a StateInfo, or null if it never has. */
  private @Nullable Long heightUnverifiedNanos;

  /**
   * Creates a detector with no missing blocks.
   *
   * @param ranges the record of how peers answered range requests
   */
  LostBlockDetector(BlockContext context, TransferPeers ranges) {
    this.delivered = context.delivered();
    this.peers = context.peers();
    this.ranges = ranges;
    this.lossTimeout = context.settings().lossPatience();
    this.lifetime = context.settings().store().ttl();
    this.frozenAfter = lossTimeout.plus(context.sweepInterval());
  }

  /** Called when a new block is stored and marked as delivered. */
  void stored(long number) {
    if (firstDelivered == null) {
      firstDelivered = number;
    }
  }

  /**
   * Records that a peer in the local organization pushed a block. Such a peer may also have older
   * blocks.
   */
  void onPushFrom(PkiId peer) {
    if (possibleHolders.size() < MAX_PEERS) {
      possibleHolders.put(peer, HIGHEST);
    }
  }

  /**
   * Called when a peer has sent a complete list of its blocks.
   *
   * @param lowest the lowest listed number at or above {@link DeliveredBlocks#height}, or the
   *     highest possible number if there is none
   */
  void onListing(PkiId peer, long lowest, Now now) {
    if (delivered.hasGap()) {
      watch(now);
      lowestOffers.put(peer, lowest);
    }
  }

  /** Called when a block that this node has requested is rejected. */
  void onRejected(long number, Rejection reason, Now now) {
    if (BlockGate.leavesUnverified(reason) && isInLowestGap(number)) {
      waitingSinceNanos = now.elapsedNanos();
    }
  }

  /** Called when the crypto adapter has failed on a StateInfo. */
  void onHeightUnverified(Now now) {
    heightUnverifiedNanos = now.elapsedNanos();
  }

  private boolean isInLowestGap(long number) {
    return delivered.hasGap()
        && !delivered.isPast(number)
        && isBelow(number, delivered.firstAboveGap());
  }

  /**
   * Updates the waits and the peers that may have the missing blocks. Called periodically, and
   * whenever a peer sends a complete list of its blocks.
   */
  void observe(Now now) {
    boolean wasFrozen = now.hasPassed(frozenAfter, checkedNanos);
    checkedNanos = now.elapsedNanos();
    if (!delivered.hasGap()) {
      isWatchingGap = false;
      possibleHolders.clear();
      return;
    }
    watch(now);
    Set<PkiId> local = BlockPeers.idsOf(peers.ofOwnOrg());
    Set<PkiId> alive = new LinkedHashSet<>(local);
    alive.addAll(BlockPeers.idsOf(peers.ofOtherOrgsAbove(gapStart)));
    if (alive.isEmpty() || wasFrozen) {
      waitingSinceNanos = now.elapsedNanos();
      absentSinceNanos.replaceAll((peer, since) -> now.elapsedNanos());
    }
    updatePeers(local, alive, now);
  }

  private void watch(Now now) {
    if (!isWatchingGap || gapStart != delivered.height()) {
      isWatchingGap = true;
      gapStart = delivered.height();
      waitingSinceNanos = now.elapsedNanos();
      lowestOffers.clear();
    }
  }

  private void updatePeers(Set<PkiId> local, Set<PkiId> alive, Now now) {
    possibleHolders.values().removeIf(end -> !isBelow(gapStart, end));
    possibleHolders.keySet().stream()
        .filter(peer -> !alive.contains(peer) && absentSinceNanos.size() < MAX_PEERS)
        .forEach(peer -> absentSinceNanos.put(peer, now.elapsedNanos()));
    absentSinceNanos.keySet().removeAll(alive);
    absentSinceNanos.values().removeIf(since -> now.hasPassed(lifetime, since));
    lowestOffers.keySet().retainAll(alive);
    possibleHolders.clear();
    for (PkiId peer : alive) {
      if (local.contains(peer) && mayOffer(peer)) {
        possibleHolders.put(peer, HIGHEST);
      } else if (mayServeRange(peer, now)) {
        possibleHolders.put(peer, peers.heightClaimedBy(peer));
      }
    }
  }

  /** Returns whether a peer has listed one of the gap's blocks, or has yet to send its list. */
  private boolean mayOffer(PkiId peer) {
    return isBelow(lowestOffers.getOrDefault(peer, gapStart), delivered.firstAboveGap());
  }

  /** Returns whether a peer's ledger may have the gap's blocks, which its list does not show. */
  private boolean mayServeRange(PkiId peer, Now now) {
    long end = lower(delivered.firstAboveGap(), peers.heightClaimedBy(peer));
    return isBelow(gapStart, end) && !ranges.lacks(peer, end - 1, now);
  }

  /**
   * Returns the number below which all missing blocks are lost, or the delivered height if none
   * are. Call {@link #observe} first.
   */
  long lostBelow(Now now) {
    if (!delivered.hasGap()) {
      return delivered.height();
    }
    BlockRange missing = new BlockRange(gapStart, delivered.firstAboveGap());
    boolean hasAnyAnswered = !lowestOffers.isEmpty() || ranges.isAnyLacking(gapStart, now);
    if (!hasAnyAnswered) {
      return gapStart;
    }
    long returned = ranges.lowestPresent(missing);
    return hasGapExpired(now) ? returned : lostBeforeJoining(missing, returned, now);
  }

  /** Returns whether the gap has been the lowest gap for as long as blocks are stored. */
  private boolean hasGapExpired(Now now) {
    return now.hasPassed(lifetime, waitingSinceNanos);
  }

  /**
   * Returns the end of the blocks that were published before this node joined, and that no peer
   * has.
   *
   * @param returned the lowest missing block that a peer has returned in a range, or the gap's end
   */
  private long lostBeforeJoining(BlockRange missing, long returned, Now now) {
    if (!haveAllAnswered(missing, returned, now)
        || firstDelivered == null
        || !now.hasPassed(lossTimeout, waitingSinceNanos)) {
      return gapStart;
    }
    long lowestAvailable = lower(returned, lowestOffer());
    return higher(gapStart, lower(firstDelivered, lowestAvailable));
  }

  private boolean haveAllAnswered(BlockRange missing, long returned, Now now) {
    return absentSinceNanos.isEmpty()
        && !ranges.mayHaveBelow(returned, missing, now)
        && (heightUnverifiedNanos == null || now.hasPassed(lossTimeout, heightUnverifiedNanos))
        && BlockPeers.idsOf(peers.ofOwnOrg()).stream()
            .allMatch(peer -> lowestOffers.containsKey(peer) || ranges.lacks(peer, gapStart, now));
  }

  private long lowestOffer() {
    return lowestOffers.values().stream().min(BlockNumbers.ORDER).orElse(HIGHEST);
  }
}
