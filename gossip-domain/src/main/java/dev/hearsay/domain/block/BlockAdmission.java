// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;

/**
 * Back-pressure of slow subscribers: which blocks are accepted, from most to fewest. What is
 * rejected now is fetched later.
 */
@InternalApi
public enum BlockAdmission {
  /** Any. */
  ALL,
  /**
   * The lowest ones that are missing below delivered ones, since a subscriber that wants them in
   * order waits for these; as many as {@link LookAhead} permits.
   */
  MISSING,
  /** None. */
  NONE
}
