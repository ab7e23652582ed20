// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import dev.hearsay.domain.InternalApi;

/**
 * A timer that is delivered back to the {@link LeaderElection} that set it.
 *
 * @param number a sequence number among timers of the same kind; only the most recent timer takes
 *     effect
 */
@InternalApi
public record ElectionTimer(Kind kind, long number) {

  /** The period that ends when the timer fires. */
  public enum Kind {
    /**
     * The wait in the election's current state, such as a follower's wait for a leadership
     * declaration.
     */
    WAIT,
    /**
     * The period during which a node that has given up leadership does not propose itself again.
     */
    YIELDING
  }
}
