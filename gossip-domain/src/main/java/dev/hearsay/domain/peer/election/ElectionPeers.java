// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import java.util.Set;

/**
 * The local node's view of the other candidates in a {@link LeaderElection} (election and state
 * transfer §A.1). {@code ChannelCandidate} implements this interface.
 */
@InternalApi
public interface ElectionPeers {

  /** Returns the local organization's live peers in the channel, excluding this node. */
  Set<PkiId> alive();

  /**
   * Returns the live peers that are known to propose themselves as soon as a leader is gone. Fabric
   * peers do not.
   */
  Set<PkiId> standbys();

  /** Sends a message to all other candidates on a best-effort basis. */
  void gossip(LeadershipMessage message);
}
