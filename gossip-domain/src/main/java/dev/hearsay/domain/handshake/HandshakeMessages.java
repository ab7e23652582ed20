// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.handshake;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.GossipMessage;

/** A factory for this node's outgoing handshakes. */
public final class HandshakeMessages {

  private HandshakeMessages() {}

  /**
   * Creates an unsigned handshake.
   *
   * @param self this node's identity
   * @param tlsHash the SHA-256 hash of the TLS certificate that this node presents on the link,
   *     which is its client certificate if it dialed and its server certificate otherwise; empty
   *     without TLS
   * @param probe whether this node only wants to learn the peer's identity
   */
  public static GossipMessage own(ValidatedIdentity self, Bytes tlsHash, boolean probe) {
    return GossipMessage.of(new ConnEstablish(self.pkiId(), self.identity(), tlsHash, probe));
  }

  /** Creates the unsigned handshake that {@code key} identifies. */
  public static GossipMessage own(ValidatedIdentity self, HandshakeKey key) {
    return own(self, key.tlsHash(), key.probe());
  }
}
