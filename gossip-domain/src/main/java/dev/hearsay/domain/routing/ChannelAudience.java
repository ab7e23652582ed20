// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Who may get the messages of one channel that this node has joined. {@code GossipChannel}
 * implements it.
 */
@InternalApi
public interface ChannelAudience {

  /** Whether an organization is in the channel. */
  boolean isOrgInChannel(OrgId org);

  /** Whether a peer takes part in the channel: its identity and a StateInfo of it are known. */
  boolean isEligible(PkiId peer);

  /** Whether a peer takes part in the {@link PrefixTree}, as its StateInfo says. */
  default boolean isInTree(PkiId peer) {
    return false;
  }

  /**
   * Whether this node gets many copies of blocks that it has already: then others push them as
   * well.
   */
  default boolean getsManyCopies() {
    return false;
  }

  /** The members that get a block in parts; empty if the block travels whole. */
  default Set<PkiId> recipientsOfParts(long number) {
    return Collections.emptySet();
  }

  /** Finds the audience of a channel that was joined, and maybe left since. */
  interface Lookup {

    /** By the name of the channel; empty if it was not joined. */
    Optional<ChannelAudience> audience(ChannelId channel);

    /** By the channel MAC and the author of a StateInfo; empty if it is of no joined channel. */
    Optional<ChannelAudience> audience(Content.StateInfo stateInfo);
  }
}
