// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;

/**
 * Which blocks a channel currently accepts, ordered from most to least permissive. Slow subscribers
 * use this to apply backpressure. Rejected blocks are fetched later.
 */
@InternalApi
public enum BlockAdmission {
  /** All blocks are accepted. */
  ALL,
  /**
   * Only the lowest blocks that are missing below already delivered blocks are accepted, because a
   * subscriber that reads in order is waiting for them. {@link LookAhead} limits their number.
   */
  MISSING,
  /** No blocks are accepted. */
  NONE
}
