// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;

/**
 * A peer, and the endpoint to dial if there is no link to it.
 *
 * @param peer the peer's PKI-ID
 * @param endpoint the peer's preferred endpoint, or {@link Endpoint#NONE} if it can only be reached
 *     over an open link
 */
public record PeerAddress(PkiId peer, Endpoint endpoint) {}
