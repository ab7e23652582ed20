// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.Collections;
import java.util.Set;

/**
 * What a {@link DisseminationStrategy} can know of its node when it is created. Only Hearsay
 * implements it, so that it may get further methods.
 */
public interface PushingNode {

  /** The PKI-ID of the node. */
  PkiId self();

  /** The limit for pushes, and how messages are collected before them. */
  PushSettings settings();

  /**
   * Whether a peer has stated in a channel that it hands blocks on along the {@link PrefixTree}.
   * This may change, and can be asked as soon as there are blocks.
   */
  boolean isInTree(ChannelId channel, PkiId peer);

  /**
   * Whether peers of a channel push many copies of blocks that the node has already: then others
   * push the same blocks as well.
   */
  boolean getsManyCopies(ChannelId channel);

  /**
   * The members that get a block in parts, and so need no copy of it. Empty if the block travels
   * whole, and always unless the strategy {@linkplain DisseminationStrategy#splitsLargeBlocks
   * splits large blocks}.
   */
  default Set<PkiId> recipientsOfParts(ChannelId channel, long number) {
    return Collections.emptySet();
  }
}
