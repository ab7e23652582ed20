// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * A description of something in flight through the network, used to choose its latency.
 *
 * @param from the name of the sending node
 * @param to the name of the receiving node, the dialed endpoint if no node is listening there, or
 *     {@code from} for a transport's deferred callback to its own node
 * @param bytes the size of the envelope, or 0 for dials, their responses, link closures and pings
 * @param delay the latency added by conditions
 */
@InternalApi
public record Transit(String from, String to, int bytes, Duration delay) {

  /** Creates a transit with no added delay. */
  public Transit(String from, String to, int bytes) {
    this(from, to, bytes, Duration.ZERO);
  }

  /** Returns whether the sender and the receiver are the same node. */
  public boolean isLocal() {
    return from.equals(to);
  }
}
