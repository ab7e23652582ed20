// SPDX-License-Identifier: Apache-2.0

/**
 * Key and certificate generation for development and tests. {@link
 * dev.hearsay.crypto.generate.CryptoGenerator} creates the keys and certificates for a whole
 * network in Fabric's directory layout, and {@link
 * dev.hearsay.crypto.generate.CertificateAuthority} issues individual certificates. {@link
 * dev.hearsay.crypto.generate.ExampleNetwork} adds channels, blocks and configuration updates.
 */
@NullMarked
package dev.hearsay.crypto.generate;

import org.jspecify.annotations.NullMarked;
