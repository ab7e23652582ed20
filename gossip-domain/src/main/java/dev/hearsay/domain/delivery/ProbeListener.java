// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.OrdererListener;

/** A listener that also wants to hear from a client that runs {@link SilentConnections}. */
@InternalApi
public interface ProbeListener extends OrdererListener {

  /**
   * Reports that the orderer answers neither on the connection of a delivery nor on a new one. The
   * report is repeated after each attempt to connect. The delivery continues, because the outage
   * may be short.
   */
  void unanswered(long delivery);

  /** Calls {@link #unanswered} if the listener has that method. */
  static void reportUnanswered(OrdererListener listener, long delivery) {
    if (listener instanceof ProbeListener interested) {
      interested.unanswered(delivery);
    }
  }
}
