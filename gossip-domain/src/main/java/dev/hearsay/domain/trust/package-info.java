// SPDX-License-Identifier: Apache-2.0

/**
 * Verification and signing of messages outside the node loop.
 *
 * <p>A {@link dev.hearsay.domain.trust.VerificationQueue} verifies each distinct message or block
 * once, and limits the work that each peer can trigger. The result is a {@link
 * dev.hearsay.domain.trust.VerifiedMessage} or a {@link dev.hearsay.domain.trust.VerifiedBlock}.
 * {@link dev.hearsay.domain.trust.SigningQueue} signs this node's messages. {@link
 * dev.hearsay.domain.trust.IdentityStore} provides validated identities.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.trust;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
