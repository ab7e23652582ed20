// SPDX-License-Identifier: Apache-2.0

/**
 * Signing and signature verification for identities.
 *
 * <p>{@link dev.hearsay.crypto.signature.SignatureProvider} selects the library for each key type
 * and creates keys. {@link dev.hearsay.crypto.signature.VerificationKey} verifies signatures, and
 * {@link dev.hearsay.crypto.signature.SigningKey} creates them.
 */
@NullMarked
package dev.hearsay.crypto.signature;

import org.jspecify.annotations.NullMarked;
