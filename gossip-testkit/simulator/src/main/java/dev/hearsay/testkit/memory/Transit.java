// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * Something on its way through the network, for the choice of its latency.
 *
 * @param from the name of the sending node
 * @param to the name of the receiving node; the dialled endpoint if no node serves there; {@code
 *     from} for a later report of a transport to its own node
 * @param bytes the size of an envelope; 0 for dials, answers, ends of links and pings
 * @param delay what conditions add to the latency
 */
@InternalApi
public record Transit(String from, String to, int bytes, Duration delay) {

  /** Without a condition. */
  public Transit(String from, String to, int bytes) {
    this(from, to, bytes, Duration.ZERO);
  }

  /** Whether this stays within its node. */
  public boolean isLocal() {
    return from.equals(to);
  }
}
