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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to skip missing blocks, so that subscribers do not wait forever. Peers keep blocks
 * for a limited time, and older blocks are available only from peers that have a ledger.
 *
 * <p>The decision is based only on responses from peers, so a disconnected node never skips blocks.
 * Blocks are <i>unavailable</i> if every live peer in the local organization, and every other peer
 * that claims to have them, has responded with a list of its blocks or a range that omits them. A
 * peer that cannot read its store also omits blocks from a range, so such a denial counts only once
 * the peer has repeated it seconds later. Old blocks that this node cannot verify and does not want
 * {@linkplain BlockGate#firstUseful count as denied}. Missing blocks are skipped in four cases:
 *
 * <ul>
 *   <li>They are unavailable, and the application wants none of them. If it wants one, the lower
 *       blocks are not skipped either, because the wanted block may show that they contain a
 *       configuration.
 *   <li>They are unavailable, and the subscribers have {@linkplain BlockGate#isFullAtGap no room}
 *       for later blocks. Waiting would lose those later blocks too, which would cause the next
 *       gap.
 *   <li>{@link #lostBeforeJoining}: They have been unavailable for {@code
 *       BlockSettings.lossTimeout}, and are below the first block that this node received. The node
 *       keeps waiting if a local peer that may offer them has left and could return, or has pushed
 *       a newer block but is not yet known to be in the channel.
 *   <li>{@link #hasGapExpired}: Their gap has remained the lowest gap for as long as blocks are
 *       stored (their time to live). This happens even if peers claim to have the blocks.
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
  private final BlockGate gate;
  private final TransferPeers ranges;
  private final Duration lossTimeout;
  private final Duration lifetime;

  /** The time between two checks that shows that the process was frozen. */
  private final Duration frozenAfter;

  private final Map<PkiId, Long> lowestOffers = new LinkedHashMap<>();

  /**
   * The local peers that may have offered the gap's blocks at the last check, or have pushed a
   * block since.
   */
  private final Set<PkiId> possibleHolders = new LinkedHashSet<>();

  private final Map<PkiId, Long> absentSinceNanos = new LinkedHashMap<>();

  /** The number of the first block that this node received, or null if it has received none. */
  private @Nullable Long firstDelivered;

  /** Whether the next two fields describe the current lowest gap. */
  private boolean isWatchingGap;

  private long gapStart;
  private long waitingSinceNanos;
  private long checkedNanos;

  /**
   * Creates a detector with no missing blocks.
   *
   * @param ranges the record of how peers answered range requests
   */
  LostBlockDetector(BlockContext context, TransferPeers ranges) {
    this.delivered = context.delivered();
    this.peers = context.peers();
    this.gate = context.gate();
    this.ranges = ranges;
    this.lossTimeout = context.settings().lossTimeout();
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
      possibleHolders.add(peer);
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
    boolean isAlone = local.isEmpty() && peers.ofOtherOrgsAbove(gapStart).isEmpty();
    if (isAlone || wasFrozen) {
      waitingSinceNanos = now.elapsedNanos();
      absentSinceNanos.replaceAll((peer, since) -> now.elapsedNanos());
    }
    updatePeers(local, now);
  }

  private void watch(Now now) {
    if (!isWatchingGap || gapStart != delivered.height()) {
      isWatchingGap = true;
      gapStart = delivered.height();
      waitingSinceNanos = now.elapsedNanos();
      lowestOffers.clear();
    }
  }

  private void updatePeers(Set<PkiId> alive, Now now) {
    possibleHolders.stream()
        .filter(peer -> !alive.contains(peer) && absentSinceNanos.size() < MAX_PEERS)
        .forEach(peer -> absentSinceNanos.put(peer, now.elapsedNanos()));
    absentSinceNanos.keySet().removeAll(alive);
    absentSinceNanos.values().removeIf(since -> now.hasPassed(lifetime, since));
    lowestOffers.keySet().retainAll(alive);
    possibleHolders.clear();
    alive.stream().filter(this::mayOffer).forEach(possibleHolders::add);
  }

  /** Returns whether a peer has listed one of the gap's blocks, or has yet to send its list. */
  private boolean mayOffer(PkiId peer) {
    return isBelow(lowestOffers.getOrDefault(peer, gapStart), delivered.firstAboveGap());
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
    if (hasGapExpired(now)) {
      return returned;
    }
    if (!haveAllAnswered(missing, returned, now)) {
      return gapStart;
    }
    long lowestAvailable = lower(returned, lowestOffer());
    return gate.isFullAtGap() || !isBelow(delivered.required().unwantedBelow(), lowestAvailable)
        ? higher(gapStart, lowestAvailable)
        : lostBeforeJoining(lowestAvailable, now);
  }

  /** Returns whether the gap has been the lowest gap for as long as blocks are stored. */
  private boolean hasGapExpired(Now now) {
    return now.hasPassed(lifetime, waitingSinceNanos);
  }

  /**
   * Returns the end of the blocks that were published before this node joined, and that no peer
   * has.
   */
  private long lostBeforeJoining(long lowestAvailable, Now now) {
    return firstDelivered != null
            && absentSinceNanos.isEmpty()
            && now.hasPassed(lossTimeout, waitingSinceNanos)
        ? higher(gapStart, lower(firstDelivered, lowestAvailable))
        : gapStart;
  }

  /** Unwanted history holds nothing that the node needs, so only the peers that claim it count. */
  private boolean haveAllAnswered(BlockRange missing, long returned, Now now) {
    Predicate<PkiId> hasAnswered =
        peer -> lowestOffers.containsKey(peer) || ranges.lacks(peer, gapStart, now);
    return ranges.allLackBelow(returned, missing, now)
        && (!isBelow(delivered.required().endOfUnwantedHistory(), missing.to())
            || BlockPeers.idsOf(peers.ofOwnOrg()).stream().allMatch(hasAnswered));
  }

  private long lowestOffer() {
    return lowestOffers.entrySet().stream()
        .map(offer -> gate.firstUseful(offer.getValue(), offer.getKey()))
        .reduce(HIGHEST, BlockNumbers::lower);
  }
}
