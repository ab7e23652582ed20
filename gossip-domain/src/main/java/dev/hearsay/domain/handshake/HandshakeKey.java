// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.handshake;

import dev.hearsay.domain.id.Bytes;

/**
 * A lookup key that identifies one of this node's outgoing handshakes. A handshake does not include
 * a challenge from the peer, so the node can sign the handshake once and reuse it on every link
 * that has the same lookup key.
 *
 * @param tlsHash the SHA-256 hash of the TLS certificate that this node presents on the link; empty
 *     without TLS
 * @param probe whether this node only wants to learn the peer's identity
 */
public record HandshakeKey(Bytes tlsHash, boolean probe) {}
