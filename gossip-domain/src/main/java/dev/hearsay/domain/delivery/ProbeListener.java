// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.OrdererListener;

/** A listener that also wants to hear from a client that runs {@link SilentConnections}. */
@InternalApi
public interface ProbeListener extends OrdererListener {

  /** Describes {@link Finding#MISSED} to operators. */
  String MISSED_ORDERER =
      "a connection opens, but the orderer does not answer; it may hang behind a proxy";

  /** What a client has found out about the orderer of a delivery that is still open. */
  enum Finding {
    /**
     * The endpoint answers neither on the delivery's connection nor on a new one. This finding is
     * repeated after each attempt to connect.
     */
    UNANSWERED,
    /**
     * The connection has opened, but the orderer has not answered on it within the connect timeout.
     * It may hang behind a proxy. This finding holds until {@link #ANSWERED}, or until a block
     * begins to arrive.
     */
    MISSED,
    /**
     * The client's check of a quiet connection has been answered. If that answer did not come from
     * the orderer, the client will report a lost connection as {@code UNREACHABLE}.
     */
    ANSWERED
  }

  /** Reports a finding. The delivery continues in any case, because an outage may be short. */
  void probed(long delivery, Finding finding);

  /** Calls {@link #probed} if the listener has that method. */
  static void report(OrdererListener listener, long delivery, Finding finding) {
    if (listener instanceof ProbeListener interested) {
      interested.probed(delivery, finding);
    }
  }
}
