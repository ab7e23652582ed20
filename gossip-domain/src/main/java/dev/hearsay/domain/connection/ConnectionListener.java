// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;

/**
 * What {@link Connections} reports to the node. Called on the node loop. {@code MessageRouter}
 * implements it.
 */
@InternalApi
public interface ConnectionListener {

  /**
   * An authenticated peer has sent a message. Handshakes, acknowledgements and empty messages are
   * not reported.
   */
  void received(ReceivedMessage message, Now now);

  /** A peer has proved its identity in a handshake. */
  void proved(ValidatedIdentity identity, Now now);

  /** Several dials in a row got no answer from a peer. */
  void presumedDead(PkiId peer, Now now);

  /**
   * Another identity of the same organization answered at the endpoint of {@code expected}, which
   * it has replaced.
   */
  void identitySwitched(PkiId expected, ValidatedIdentity actual, Now now);

  /** Result of {@link Connections#probe}. */
  void probed(Endpoint endpoint, boolean answered, Now now);

  /** Result of {@link Connections#identify}. */
  void identified(Endpoint endpoint, ValidatedIdentity identity, Now now);

  /** {@link Connections#identify} found no peer that proves its identity. */
  void identifyFailed(Endpoint endpoint, Rejection reason, String detail, Now now);

  /**
   * Result of {@link Connections#sendAcked}.
   *
   * @param error empty for success; else the error that the peer sent, or why it sent none
   */
  void acknowledged(long token, PkiId peer, String error, Now now);
}
