// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import java.time.Duration;

/**
 * The timeouts that limit how long a node waits for remote nodes.
 *
 * @param establishment the total time allowed for connecting, the TLS handshake and the first frame
 * @param ending the time that the remote side has to receive pending data after this node closes
 *     the link
 */
public record TlsTimeouts(Duration establishment, Duration ending) {

  /** The defaults, which are 5 s for both timeouts. */
  public static final TlsTimeouts DEFAULTS =
      new TlsTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(5));

  /** Checks that both timeouts are positive. */
  public TlsTimeouts {
    if (!establishment.isPositive() || !ending.isPositive()) {
      throw new IllegalArgumentException(
          "timeouts of " + establishment + " and " + ending + ": both must be positive");
    }
  }
}
