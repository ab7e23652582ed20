// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.InternalApi;

/** The timers that the identity mapper uses. */
@InternalApi
public sealed interface IdentityTimer {

  /** The next check for unused and expired identities. */
  record Sweep() implements IdentityTimer {}

  /**
   * The next certificate expiry.
   *
   * @param number the timer's sequence number; only the most recent timer takes effect
   */
  record NextExpiry(long number) implements IdentityTimer {}
}
