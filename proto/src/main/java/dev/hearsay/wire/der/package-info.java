// SPDX-License-Identifier: Apache-2.0

/**
 * Keys and certificates, as files and messages contain them.
 *
 * <ul>
 *   <li>{@link dev.hearsay.wire.der.Der} is the binary format, also of block headers.
 *   <li>{@link dev.hearsay.wire.der.DerLimit} keeps expensive ASN.1 data away from libraries.
 *   <li>{@link dev.hearsay.wire.der.PemBlock} is DER as text. It is read as Fabric does where peers
 *       must agree: in identities, and in certificates that say whom a node trusts.
 *   <li>{@link dev.hearsay.wire.der.PemFile} reads all other files, in any form that people save.
 *   <li>{@link dev.hearsay.wire.der.Pkcs8} converts private keys to the format that Java reads.
 * </ul>
 */
@InternalApi
@NullMarked
package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
