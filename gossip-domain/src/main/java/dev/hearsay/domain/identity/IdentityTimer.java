// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.InternalApi;

/** The timers of the identity mapper. */
@InternalApi
public sealed interface IdentityTimer {

  /** The next check for unused and expired identities. */
  record Sweep() implements IdentityTimer {}

  /**
   * A certificate expires.
   *
   * @param number only the newest of these timers counts
   */
  record NextExpiry(long number) implements IdentityTimer {}
}
