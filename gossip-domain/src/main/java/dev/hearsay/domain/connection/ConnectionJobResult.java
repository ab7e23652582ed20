// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.handshake.HandshakeKey;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.SignedMessage;

/** Result of a job that the connections run off the node loop. */
@InternalApi
public sealed interface ConnectionJobResult {

  /** This node's own handshake is signed. */
  record HandshakeSigned(HandshakeKey key, SignedMessage message) implements ConnectionJobResult {}

  /**
   * This node's own handshake could not be signed.
   *
   * @param detail one line for a log
   */
  record HandshakeSigningFailed(HandshakeKey key, String detail) implements ConnectionJobResult {}

  /** The first message on a link was verified. */
  record HandshakeVerified(LinkId link, HandshakeResult result) implements ConnectionJobResult {}
}
