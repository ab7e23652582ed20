// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.handshake;

import dev.hearsay.domain.id.Bytes;

/**
 * A key that identifies one of this node's outgoing handshakes. A handshake contains no challenge,
 * so it is signed once per key and reused on every link with that key.
 *
 * @param tlsHash the SHA-256 hash of the TLS certificate that this node presents on the link; empty
 *     without TLS
 * @param probe whether this node only wants to learn the peer's identity
 */
public record HandshakeKey(Bytes tlsHash, boolean probe) {}
