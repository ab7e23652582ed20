// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.trust.VerifiedBlock;

/** An event about a channel's blocks, for components that store them. */
@InternalApi
public sealed interface BlockEvent {

  /**
   * A new block passed verification. Blocks are delivered in the order in which they were verified,
   * and each block number is delivered only once unless it is {@linkplain Withdrawn withdrawn}.
   *
   * @param isInOrder whether no earlier block is missing, so that a ledger can append this block
   */
  record Delivered(VerifiedBlock block, boolean isInOrder) implements BlockEvent {}

  /** An event that refers to a range of block numbers. It is passed to subscribers unchanged. */
  sealed interface OfRange extends BlockEvent {}

  /** The missing blocks in a range were skipped, so a subscriber must not wait for them. */
  record Skipped(BlockRange range) implements OfRange {}

  /**
   * Previously delivered blocks turned out to belong to a fork, and other blocks with the same
   * numbers will be delivered. The withdrawn blocks cannot have been appended to the ledger,
   * because the block that precedes them was missing until now.
   */
  record Withdrawn(BlockRange range) implements OfRange {}
}
