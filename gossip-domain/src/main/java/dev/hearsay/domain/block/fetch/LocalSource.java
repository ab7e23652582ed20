// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block.fetch;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.id.PkiId;

/**
 * Tracks whether the local organization has its own source of blocks. If it has one, a block that
 * another organization announces is about to arrive anyway, and requesting it would cost a second
 * copy. Otherwise, waiting is pointless.
 *
 * <p>The source is missing in two cases:
 *
 * <ul>
 *   <li>No source has ever appeared, and the node has had to fetch a block from another
 *       organization.
 *   <li>The link to the peer that pushed a block most recently has closed, so the organization may
 *       have lost its only leader. The source remains missing even if the peer reconnects, because
 *       a restarted leader needs time to catch up. See {@code
 *       RecoveryScenario.KILLED_STATIC_LEADER}.
 * </ul>
 */
final class LocalSource {
  private final Messenger messenger;
  private final BlockPeers peers;
  private PkiId pusher = PkiId.NONE;
  private boolean hasAppeared;
  private boolean isMissing;

  LocalSource(Messenger messenger, BlockPeers peers) {
    this.messenger = messenger;
    this.peers = peers;
  }

  /** Records a push. A block in parts can come from a peer to which this node has no link. */
  void pushed(PkiId from) {
    appeared(messenger.isConnected(from) ? from : PkiId.NONE);
  }

  /** Records that this node is a source itself. */
  void suppliedLocally() {
    appeared(PkiId.NONE);
  }

  private void appeared(PkiId peer) {
    pusher = peer;
    hasAppeared = true;
    isMissing = false;
  }

  /**
   * Records that the ledger got blocks without gossip. That proves no lasting source, because the
   * blocks may have been stored before a restart.
   */
  void ledgerOvertook() {
    isMissing &= hasAppeared;
  }

  /** Records that a requested block was the first copy to arrive. */
  void fetchedFrom(PkiId peer) {
    if (!hasAppeared && !isMissing) {
      isMissing = !BlockPeers.idsOf(peers.ofOwnOrg()).contains(peer);
    }
  }

  /** Checks the link to the latest pusher, and returns whether the source is missing. */
  boolean checkMissing() {
    isMissing |= !pusher.equals(PkiId.NONE) && !messenger.isConnected(pusher);
    return isMissing;
  }
}
