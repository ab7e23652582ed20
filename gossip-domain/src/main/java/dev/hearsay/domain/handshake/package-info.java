// SPDX-License-Identifier: Apache-2.0

/**
 * Mutual authentication between two peers. The first message on each link contains the sender's
 * identity and is bound to the sender's TLS certificate.
 *
 * <p>{@link dev.hearsay.domain.handshake.HandshakeMessages} creates this message, and {@link
 * dev.hearsay.domain.handshake.HandshakeVerifier} verifies it. Both are stateless. {@link
 * dev.hearsay.domain.connection} exchanges the messages and opens or closes the link.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.handshake;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
