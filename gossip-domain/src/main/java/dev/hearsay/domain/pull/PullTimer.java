// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;

/** The timers of a pull engine. */
@InternalApi
public sealed interface PullTimer {

  /** The next regular round. */
  record Tick() implements PullTimer {}

  /** The next extra round. */
  record Early() implements PullTimer {}

  /** The end of the wait for digests. */
  record DigestsDue(long round) implements PullTimer {}

  /** The next check for silent owners. */
  record RetryDue(long round) implements PullTimer {}

  /** The end of the wait for items. */
  record RoundOver(long round) implements PullTimer {}
}
