// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.Collections;
import java.util.Set;

/**
 * The view of a node that is passed to a {@link DisseminationStrategy} when the strategy is
 * created. Only Hearsay implements this interface, so methods may be added in later releases.
 */
public interface PushingNode {

  /** Returns the node's PKI-ID. */
  PkiId self();

  /** Returns the node's fan-out and batching settings. */
  PushSettings settings();

  /**
   * Returns whether a peer has announced in a channel that it forwards blocks along the {@link
   * PrefixTree}. The result can change over time. This information is available by the time the
   * strategy is first asked to push blocks.
   */
  boolean isInTree(ChannelId channel, PkiId peer);

  /**
   * Returns whether the node receives many duplicate blocks in a channel, which indicates that
   * other peers are pushing the same blocks.
   */
  boolean getsManyCopies(ChannelId channel);

  /**
   * Returns the members that receive the block in parts and therefore do not need a whole copy. The
   * set is empty if the block is sent whole, which is always the case unless the strategy
   * {@linkplain DisseminationStrategy#splitsLargeBlocks splits large blocks}.
   */
  default Set<PkiId> recipientsOfParts(ChannelId channel, long number) {
    return Collections.emptySet();
  }
}
