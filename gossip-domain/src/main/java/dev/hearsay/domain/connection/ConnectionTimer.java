// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;

/**
 * The timers of the connection layer. A timer that no longer applies when it fires has no effect.
 */
@InternalApi
public sealed interface ConnectionTimer {

  /** The deadline for a dial to complete. */
  record DialTimeout(LinkId link) implements ConnectionTimer {}

  /** The deadline for the peer to send its handshake. */
  record HandshakeTimeout(LinkId link) implements ConnectionTimer {}

  /** The deadline for a link to go down after this node has closed its side. */
  record CloseTimeout(LinkId link) implements ConnectionTimer {}

  /**
   * The deadline for closing one of the two links that result when two peers dial each other
   * simultaneously.
   */
  record DuplicateLinkTimeout(PkiId peer) implements ConnectionTimer {}

  /**
   * The end of the backoff before a peer is dialed again.
   *
   * @param backOff the sequence number of the backoff; each peer's backoffs are numbered separately
   */
  record RedialDue(PkiId peer, long backOff) implements ConnectionTimer {}

  /** The time to check whether an unacknowledged message has reached its deadline. */
  record AckTimeout(long nonce, PkiId peer) implements ConnectionTimer {}

  /** The time to call {@link ConnectionListener#disconnected}. */
  record Disconnected(PkiId peer) implements ConnectionTimer {}
}
