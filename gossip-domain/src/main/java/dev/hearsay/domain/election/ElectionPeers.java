// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import java.util.Set;

/**
 * The other candidates, as the node of a {@link LeaderElection} knows them. {@code
 * ChannelCandidate} implements it.
 */
@InternalApi
public interface ElectionPeers {

  /** The living peers of the own organization in the channel, without this node. */
  Set<PkiId> alive();

  /** How this node gets its blocks. */
  BlockProgress blocks();

  /** Sends a message to all of them, best effort. */
  void gossip(LeadershipMessage message);
}
