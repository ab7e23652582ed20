// SPDX-License-Identifier: Apache-2.0

/**
 * X.509 certificates, chains and revocation lists, as a Fabric peer parses and verifies them.
 *
 * <ul>
 *   <li>{@link dev.hearsay.crypto.x509.ChainVerifier} verifies certificate chains.
 *   <li>{@link dev.hearsay.crypto.x509.CertificateSignatureVerifier} verifies the signatures of
 *       certificate authorities.
 *   <li>{@link dev.hearsay.crypto.x509.Certificate} and {@link
 *       dev.hearsay.crypto.x509.RevocationList} parse untrusted input: the result is a value or
 *       empty, never an exception.
 * </ul>
 *
 * <p>Which certificates belong to an organization is decided in {@link dev.hearsay.crypto.msp}.
 */
@InternalApi
@NullMarked
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
