// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Determines which peers may receive the messages of a channel that this node has joined.
 * Implemented by {@code GossipChannel}.
 */
@InternalApi
public interface ChannelAudience {

  /** Returns whether the organization is in the channel. */
  boolean isOrgInChannel(OrgId org);

  /**
   * Returns whether the peer participates in the channel, meaning that its identity and StateInfo
   * are known.
   */
  boolean isEligible(PkiId peer);

  /**
   * Returns whether the peer's StateInfo indicates that it participates in the {@link PrefixTree}.
   */
  default boolean isInTree(PkiId peer) {
    return false;
  }

  /**
   * Returns whether this node receives many duplicate blocks, which indicates that other peers are
   * pushing the same blocks.
   */
  default boolean getsManyCopies() {
    return false;
  }

  /** Returns which blocks the peers must not get because of a configuration update. */
  default Clearance clearance() {
    return Clearance.ALL;
  }

  /** Returns the members that receive the block in parts, or an empty set if it is sent whole. */
  default Set<PkiId> recipientsOfParts(long number) {
    return Collections.emptySet();
  }

  /**
   * Finds the audience of a channel that this node has joined, even if the node has since left the
   * channel.
   */
  interface Lookup {

    /** Returns the audience of the named channel, or empty if this node has not joined it. */
    Optional<ChannelAudience> audience(ChannelId channel);

    /**
     * Returns the audience that matches a StateInfo's author and channel MAC, or empty if no joined
     * channel matches.
     */
    Optional<ChannelAudience> audience(Content.StateInfo stateInfo);
  }
}
