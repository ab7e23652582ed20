// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import dev.hearsay.domain.InternalApi;

/**
 * A timer that is delivered back to the {@link Standby} that set it.
 *
 * @param epoch identifies the state that set the timer; the timers of earlier states have no effect
 */
@InternalApi
public record StandbyTimer(Kind kind, long epoch) {

  /** What is due when the timer fires. */
  public enum Kind {
    /** The periodic check whether peers have supplied blocks. */
    CHECK,
    /** The check whether the first block is still downloading. */
    DOWNLOAD,
    /** The end of the time for which a fetched block is held back. */
    HOLD
  }
}
