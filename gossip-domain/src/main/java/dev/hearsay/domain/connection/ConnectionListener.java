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
 * The callbacks through which {@link Connections} reports to the node. They are called on the node
 * loop. {@code MessageRouter} implements this interface.
 */
@InternalApi
public interface ConnectionListener {

  /**
   * Reports a message from an authenticated peer. Handshakes, acknowledgments and empty messages
   * are not reported.
   */
  void received(ReceivedMessage message, Now now);

  /** Reports that a peer has proven its identity in a handshake. */
  void proved(ValidatedIdentity identity, Now now);

  /**
   * Reports that the last link to a peer has closed, or that the peer could not be dialed. Requests
   * to the peer should no longer wait for a response, although a request that is still queued may
   * get one. A new request can cause another report immediately, so callers must pace their
   * retries.
   */
  void disconnected(PkiId peer, Now now);

  /**
   * Reports that the transport has rejected a peer's message for its size, without reading it. The
   * message was not a response with several blocks. The link closes next.
   */
  void sentOversized(PkiId peer);

  /** Reports that a peer did not answer several consecutive dials. */
  void presumedDead(PkiId peer, Now now);

  /**
   * Reports that the peer {@code expected} has been replaced: a peer from the same organization,
   * but with a different identity, answered at the endpoint of {@code expected}.
   */
  void identitySwitched(PkiId expected, ValidatedIdentity actual, Now now);

  /** Reports the result of {@link Connections#probe}. */
  void probed(Endpoint endpoint, boolean answered, Now now);

  /** Reports that {@link Connections#identify} succeeded. */
  void identified(Endpoint endpoint, ValidatedIdentity identity, Now now);

  /**
   * Reports that {@link Connections#identify} did not find a peer that could prove its identity.
   */
  void identifyFailed(Endpoint endpoint, Rejection reason, String detail, Now now);

  /**
   * Reports the result of {@link Connections#sendAcked}.
   *
   * @param error empty on success; otherwise the error that the peer sent, or the reason why no
   *     acknowledgment arrived
   */
  void acknowledged(long token, PkiId peer, String error, Now now);
}
