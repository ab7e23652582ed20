// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.SlowLink;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the blocks that a leader commits, in order and at the pace of the network. The ledger
 * does not wait for it. If the publisher falls behind, it reads the blocks back from the ledger.
 *
 * <p>A block that cannot be read back, for example because the node has no ledger, stays in memory
 * until it is published. Only such blocks can slow down fetching.
 *
 * <p>Confined to the follower's loop. Block numbers are unsigned.
 */
final class LeaderPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderPublisher.class);

  /** How many small blocks the node is given before it has reported room for more. */
  private static final int MAX_IN_FLIGHT = 16;

  private static final long MAX_KEPT_BYTES = 16 << 20;

  private final Follower ledger;
  private final ChannelGossip gossip;
  private final LoopScope scope;
  private final PublishThrottle throttle;
  private final Runnable onMemoryFreed;

  /** The unpublished blocks that are still in memory. */
  private final SequencedMap<Long, Bytes> kept = new LinkedHashMap<>();

  private long keptBytes;

  /** The unpublished blocks are those from {@code next} up to {@code end}, exclusive. */
  private long next;

  private long end;

  /** The blocks below this number were fetched while the leader was catching up. */
  private long oldBelow;

  private int inFlight;
  private long inFlightBytes;

  /**
   * Creates a publisher that runs until the scope is closed. Peers then fetch any unpublished
   * blocks.
   *
   * @param failed the peers that this node has taken over from
   * @param onMemoryFreed called when {@link #makeRoom} may find more room than before
   */
  LeaderPublisher(
      Follower ledger,
      ChannelGossip gossip,
      LoopScope scope,
      Set<PkiId> failed,
      Runnable onMemoryFreed) {
    this.ledger = ledger;
    this.gossip = gossip;
    this.scope = scope;
    this.onMemoryFreed = onMemoryFreed;
    this.throttle = new PublishThrottle(gossip, scope, failed, this::resume);
    scope.onClose(() -> ledger.advertiseAtMost(BlockNumbers.HIGHEST));
  }

  /**
   * Adds a verified block, which the caller commits in the same action. If the publisher is idle,
   * the block is sent while it is being consumed and written, so neither delays other nodes.
   *
   * @param isOld whether the orderer already had later blocks when it sent this one
   */
  void add(long number, Bytes block, boolean isOld) {
    if (isBelow(number, end)) {
      return;
    }
    next = next == end ? number : next;
    end = number + 1;
    oldBelow = isOld || isBelow(next, oldBelow) ? end : oldBelow;
    kept.put(number, block);
    keptBytes += block.length();
    proceed();
  }

  /** Drops blocks that the ledger has if memory is scarce, and returns the number of free bytes. */
  long makeRoom() {
    long share = Math.min(gossip.fetchShareBytes(), MAX_KEPT_BYTES);
    while (keptBytes > share / 2 && ledger.read(kept.firstEntry().getKey()).isPresent()) {
      keptBytes -= kept.pollFirstEntry().getValue().length();
    }
    return share - keptBytes;
  }

  /** Returns whether any block is still waiting to be published. */
  boolean isBusy() {
    return next != end || inFlight > 0;
  }

  private void resume() {
    if (next != end) {
      proceed();
      onMemoryFreed.run();
    }
  }

  private void proceed() {
    while (next != end
        && inFlight < MAX_IN_FLIGHT
        && inFlightBytes < SlowLink.LARGE_BYTES / 2
        && throttle.admits(next, isBelow(next, oldBelow))) {
      long number = next++;
      take(number).ifPresent(block -> publish(number, block));
    }
    ledger.advertiseAtMost(next == end ? BlockNumbers.HIGHEST : next);
  }

  private Optional<Bytes> take(long number) {
    Bytes block = kept.remove(number);
    if (block == null) {
      return ledger.read(number);
    }
    keptBytes -= block.length();
    return Optional.of(block);
  }

  private void publish(long number, Bytes block) {
    int bytes = block.length();
    inFlight++;
    inFlightBytes += bytes;
    scope.when(
        gossip.publish(number, block),
        published -> finished(bytes),
        failure -> {
          switch (failure) {
            // The organization is not a member at this height, but a later block may add it.
            case UnknownChannelException outside -> {}
            // The node has seen another block with this number, which the ledger has not taken.
            case ForkedBlockException fork -> warnUnpublished(number, fork);
            case RejectedExecutionException busy -> warnUnpublished(number, busy);
            default -> throw failure;
          }
          finished(bytes);
        });
  }

  private void finished(int bytes) {
    inFlight--;
    inFlightBytes -= bytes;
    resume();
  }

  private void warnUnpublished(long number, RuntimeException reason) {
    LOG.warn(
        "channel '{}': block {} is stored but not published: {}",
        gossip.channel(),
        Long.toUnsignedString(number),
        reason.getMessage());
  }
}
