// SPDX-License-Identifier: Apache-2.0

/**
 * X.509 certificates, chains and CRLs. They are parsed and verified in the same way as in a Fabric
 * peer.
 *
 * <ul>
 *   <li>{@link dev.hearsay.crypto.x509.ChainVerifier} verifies certificate chains.
 *   <li>{@link dev.hearsay.crypto.x509.CertificateSignatureVerifier} verifies CA signatures.
 *   <li>{@link dev.hearsay.crypto.x509.Certificate} and {@link
 *       dev.hearsay.crypto.x509.RevocationList} parse untrusted input. They return an empty result
 *       for bad input and never throw.
 * </ul>
 *
 * <p>The {@link dev.hearsay.crypto.msp} package decides which certificates belong to an
 * organization.
 */
@InternalApi
@NullMarked
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
