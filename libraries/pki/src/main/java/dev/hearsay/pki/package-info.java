// SPDX-License-Identifier: Apache-2.0

/**
 * TLS on the JDK, with the key formats and certificates that Fabric accepts. All transports and the
 * HTTP endpoints use these classes, so a TLS file that works with one works with all.
 */
@InternalApi
@NullMarked
package dev.hearsay.pki;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
