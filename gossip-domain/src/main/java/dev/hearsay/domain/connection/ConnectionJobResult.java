// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.handshake.HandshakeKey;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.SignedMessage;

/** The result of a job that the connection layer runs outside the node loop. */
@InternalApi
public sealed interface ConnectionJobResult {

  /** This node's handshake was signed. */
  record HandshakeSigned(HandshakeKey key, SignedMessage message) implements ConnectionJobResult {}

  /**
   * This node's handshake could not be signed.
   *
   * @param detail a one-line description for the log
   */
  record HandshakeSigningFailed(HandshakeKey key, String detail) implements ConnectionJobResult {}

  /** Verification of the first message on a link has finished. */
  record HandshakeVerified(LinkId link, HandshakeResult result) implements ConnectionJobResult {}
}
