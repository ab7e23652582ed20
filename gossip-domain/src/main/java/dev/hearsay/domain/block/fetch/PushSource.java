// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block.fetch;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.id.PkiId;

/**
 * The peer in the local organization that pushed a block to this node most recently. If the link to
 * that peer closes, the organization may have lost its only leader, so waiting for pushes is
 * pointless. The source remains lost even if the peer reconnects, because a restarted leader needs
 * time to catch up. Without this class, blocks from other organizations would be fetched only after
 * a gap has lasted for seconds. See {@code RecoveryScenario.KILLED_STATIC_LEADER}.
 */
final class PushSource {

  private final Messenger messenger;
  private PkiId peer = PkiId.NONE;
  private boolean lost;

  PushSource(Messenger messenger) {
    this.messenger = messenger;
  }

  /** Records a push. A block in parts can come from a peer to which this node has no link. */
  void pushed(PkiId from) {
    peer = messenger.isConnected(from) ? from : PkiId.NONE;
    lost = false;
  }

  /** Checks the link, and returns whether it has been found closed since the last push. */
  boolean checkLost() {
    lost |= !peer.equals(PkiId.NONE) && !messenger.isConnected(peer);
    return lost;
  }
}
