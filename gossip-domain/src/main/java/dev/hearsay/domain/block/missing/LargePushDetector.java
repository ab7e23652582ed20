// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.missing;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockSizeEstimate;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Delays fetching a new block while peers are pushing large blocks in one piece, as Fabric peers
 * do.
 *
 * <p>News of a large block spreads in milliseconds, but the block itself takes seconds per hop.
 * This class therefore measures the time from the moment a block would normally be fetched until
 * the block arrives by push. It delays the fetching of later blocks by that time. There is no delay
 * while pushed blocks are small.
 *
 * <p>Fetching is also delayed while a member of the local organization is sending a large message
 * that was not requested. The message may be anything, so each member is waited for only once until
 * it pushes a valid large block.
 */
public final class LargePushDetector {

  /**
   * A push is expected only for blocks this close to the newest delivered block. Otherwise, the
   * search for a block to request would run up to any height that a peer claims.
   */
  private static final int REACH = 32;

  private static final int REMEMBERED = 1_024;

  private final DeliveredBlocks delivered;
  private final BlockPeers peers;
  private final BlockRequests requests;
  private final Messenger messenger;
  private BlockSizeEstimate size = new BlockSizeEstimate();
  private final TransferTimeEstimate delay = new TransferTimeEstimate();
  private final Map<Long, Long> awaitedSinceNanos = BoundedCollections.map(REMEMBERED);
  private final Set<Long> measured = BoundedCollections.set(REMEMBERED);

  /** When this node began to wait for each peer that has not pushed a valid block since. */
  private final Map<PkiId, Long> senderSinceNanos = BoundedCollections.map(REMEMBERED);

  private PkiId lastPusher = PkiId.NONE;

  public LargePushDetector(BlockContext context, BlockRequests requests) {
    this.delivered = context.delivered();
    this.peers = context.peers();
    this.requests = requests;
    this.messenger = context.services().messenger();
  }

  /**
   * Returns whether a missing block may still arrive by push. The first call for a block starts its
   * waiting period. Without the wait, the node would fetch a second copy of each block that is slow
   * to arrive. See {@code RecoveryScenario.PUSH_WITHOUT_PROGRESS}.
   */
  public boolean await(long number, Now now) {
    if (!isBelow(number - delivered.proven() + REACH, 2 * REACH)) {
      return false;
    }
    long since = awaitedSinceNanos.computeIfAbsent(number, first -> now.elapsedNanos());
    return !now.hasPassed(delay.timeoutFor(size.bytes()), since) || isReceiving(now);
  }

  /** Returns whether a large message that may be a push is making progress. */
  boolean isReceiving(Now now) {
    return messenger.transfers().stream().anyMatch(transfer -> mayBePush(transfer, now));
  }

  /**
   * Only a local peer's unrequested message can be a push, and the wait for it is limited.
   * Otherwise, any peer could keep the node from fetching by sending something large. See {@code
   * SlowTransfersTest}.
   */
  private boolean mayBePush(Transfer transfer, Now now) {
    PkiId sender = transfer.peer();
    if (!transfer.progress().isArriving(now)
        || requests.mayBeResponse(transfer, now)
        || peers.ofOwnOrg().stream().noneMatch(peer -> peer.pkiId().equals(sender))) {
      return false;
    }
    long since = senderSinceNanos.computeIfAbsent(sender, first -> now.elapsedNanos());
    return transfer.progress().mayCarryResponse(since, now)
        && !now.hasPassed(Progress.MAX_WAIT_FOR_PUSH, since);
  }

  /**
   * Records a delivery by any route, so that the delay decays once large blocks are no longer
   * pushed. Otherwise, a lost small block would wait as long as a large one. See {@code
   * RecoveryScenario.LOSS_AFTER_LARGE_BLOCKS}.
   */
  public void delivered() {
    size.add(0);
  }

  /** Records the first push of a valid block, even if the block was already fetched. */
  public void pushed(long number, int bytes, PkiId from, Now now) {
    if (bytes >= SlowLink.LARGE_BYTES && measured.add(number)) {
      lastPusher = from;
      senderSinceNanos.remove(from);
      Long since = awaitedSinceNanos.get(number);
      size.add(bytes);
      delay.learn(bytes, since == null ? Duration.ZERO : now.since(since));
    }
  }

  /** Stops expecting large pushes if this peer sent the last one, and returns whether it did. */
  public boolean disconnected(PkiId peer) {
    if (!peer.equals(lastPusher)) {
      return false;
    }
    lastPusher = PkiId.NONE;
    size = new BlockSizeEstimate();
    return true;
  }
}
