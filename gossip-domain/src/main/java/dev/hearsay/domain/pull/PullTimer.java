// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;

/** The timers of a pull engine. */
@InternalApi
public sealed interface PullTimer {

  /** Starts the next regular round. */
  record Tick() implements PullTimer {}

  /** Starts the next extra round. */
  record Early() implements PullTimer {}

  /** Ends the wait for digests. */
  record DigestsDue(long round) implements PullTimer {}

  /** Triggers the next check for unresponsive owners. */
  record RetryDue(long round) implements PullTimer {}

  /** Ends the wait for items. */
  record RoundOver(long round) implements PullTimer {}
}
