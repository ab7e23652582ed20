// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;

/**
 * Specifies which blocks a channel currently accepts. The values are ordered from most to least
 * permissive. Slow subscribers use this setting to apply backpressure. Rejected blocks are fetched
 * later.
 */
@InternalApi
public enum BlockAdmission {
  /** All blocks are accepted. */
  ALL,
  /**
   * Only the blocks that closely follow the consecutive delivered blocks are accepted, as many as
   * {@code LookAhead} allows. Later blocks have filled a subscriber's share of the memory, but
   * enough is free to fetch ranges.
   */
  NEAR,
  /**
   * Only the lowest missing blocks are accepted, and only if a higher block has already been
   * delivered. A subscriber that reads in order is waiting for those missing blocks. {@code
   * LookAhead} limits how many are accepted.
   */
  MISSING,
  /**
   * Only the block that directly follows the consecutive delivered blocks is accepted. A subscriber
   * never has to hold that block back, so the channel advances even if the node is short of memory.
   * A channel that holds no block also accepts one later block that it has requested.
   */
  NEXT,
  /** No blocks are accepted. */
  NONE
}
