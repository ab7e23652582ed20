// SPDX-License-Identifier: Apache-2.0

/**
 * The encodings of keys and certificates in files and messages, which the crypto and transport
 * adapters share.
 *
 * <ul>
 *   <li>{@code Der} handles the binary format, which is also used for block headers.
 *   <li>{@code DerLimit} rejects ASN.1 data that would be too expensive for libraries to parse.
 *   <li>{@code PemBlock} handles the text format. It parses PEM the way Fabric does, for data on
 *       which peers must agree: identities and the certificates that define whom a node trusts.
 *   <li>{@code PemFile} reads all other files, in any common form.
 *   <li>{@code BoundedFile} reads a file with a size limit.
 *   <li>{@code Pkcs8} converts private keys to the format that Java reads.
 * </ul>
 */
@NullMarked
package dev.hearsay.wire.der;

import org.jspecify.annotations.NullMarked;
