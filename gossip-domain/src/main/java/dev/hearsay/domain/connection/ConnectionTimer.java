// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;

/** Timers of the connections. One that no longer applies when it is due has no effect. */
@InternalApi
public sealed interface ConnectionTimer {

  /** A dial must have ended. */
  record DialTimeout(LinkId link) implements ConnectionTimer {}

  /** The peer must have sent its handshake. */
  record HandshakeTimeout(LinkId link) implements ConnectionTimer {}

  /** A link that this node has closed must be gone. */
  record CloseTimeout(LinkId link) implements ConnectionTimer {}

  /** One of two links that the peers dialled at the same time must be closed. */
  record DuplicateLinkTimeout(PkiId peer) implements ConnectionTimer {}

  /**
   * The back-off before the next dial of a peer is over.
   *
   * @param backOff the number of the back-off, counted for each peer
   */
  record RedialDue(PkiId peer, long backOff) implements ConnectionTimer {}

  /** A message must have been acknowledged. */
  record AckTimeout(long nonce, PkiId peer) implements ConnectionTimer {}
}
