// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;

/**
 * The unit of the protocol between two {@link StreamComm}s. The dialing side starts with {@link
 * Signal#OPEN} or {@link Signal#PING}, and the accepting side responds with the same signal. After
 * {@code OPEN}, the connection is a link and the protocol is symmetric.
 */
sealed interface Frame {

  /** The frames that have no content. */
  enum Signal implements Frame {
    /** Opens a link. */
    OPEN,
    /** Checks that a node is listening. */
    PING,
    /** Shows that an idle link is still alive, to the remote side and to any proxy. */
    KEEPALIVE,
    /** Announces that no more messages follow. */
    FINISH
  }

  /** An encoded envelope. */
  record Message(Bytes encoded) implements Frame {}

  /** Announces that the node has requested this many additional messages. */
  record Request(int messages) implements Frame {}

  /** Ends the link immediately. The side that receives this frame closes the connection. */
  record Abort(String reason) implements Frame {}
}
