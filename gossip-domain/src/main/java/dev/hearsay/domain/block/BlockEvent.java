// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.trust.VerifiedBlock;

/** What happens to the blocks of a channel, for those who keep them. */
@InternalApi
public sealed interface BlockEvent {

  /**
   * A block was verified and is new. Each number comes once, in the order of verification, unless
   * it is {@linkplain Withdrawn withdrawn}.
   */
  record Delivered(VerifiedBlock block) implements BlockEvent {}

  /** An event that names blocks by their numbers. Subscribers get it as it is. */
  sealed interface OfRange extends BlockEvent {}

  /** The missing blocks of a range will not be delivered any more. */
  record GivenUp(BlockRange range) implements OfRange {}

  /**
   * Delivered blocks belong to a fork: others with these numbers will be delivered. None of them
   * continues the ledger, since the block below them was missing until now.
   */
  record Withdrawn(BlockRange range) implements OfRange {}
}
