// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;

/**
 * The authenticated peer at the other end of a link.
 *
 * @param link the link
 * @param peer the peer that the link's handshake authenticated
 * @param proof the original handshake; channel and collection policies are checked against its
 *     payload and signature
 * @param remoteAddress the socket address as a string, for logging; this is not the gossip endpoint
 */
public record ConnectionInfo(
    LinkId link, ValidatedIdentity peer, Envelope proof, String remoteAddress) {}
