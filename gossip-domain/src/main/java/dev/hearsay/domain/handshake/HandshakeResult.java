// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.handshake;

import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;

/** The result of verifying the first message on a link. */
public sealed interface HandshakeResult {

  /**
   * The handshake is valid: the peer is who it claims to be, and it sent the handshake on this
   * link.
   *
   * @param peer the peer's identity
   * @param proof the handshake as it arrived, without any secret; it is verified again later
   *     against channel and collection policies
   * @param probe whether the peer only wants to learn this node's identity
   */
  record Accepted(ValidatedIdentity peer, Envelope proof, boolean probe)
      implements HandshakeResult {}

  /**
   * The handshake was rejected, and the link must be closed.
   *
   * @param reason the kind of rejection
   * @param detail a one-line description for the log; empty if the reason is self-explanatory
   */
  record Rejected(Rejection reason, String detail) implements HandshakeResult {}
}
