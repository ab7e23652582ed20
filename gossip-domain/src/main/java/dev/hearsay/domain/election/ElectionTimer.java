// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import dev.hearsay.domain.InternalApi;

/**
 * A timer of a {@link LeaderElection}, to which it comes back.
 *
 * @param number later timers of the same kind have greater ones; only the last one counts
 */
@InternalApi
public record ElectionTimer(Kind kind, long number) {

  /** What ends when the timer expires. */
  public enum Kind {
    /** The wait in the current state. */
    WAIT,
    /** The time in which a candidate that has yielded does not propose itself. */
    YIELDING
  }
}
