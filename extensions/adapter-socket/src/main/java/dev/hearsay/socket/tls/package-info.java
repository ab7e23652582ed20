// SPDX-License-Identifier: Apache-2.0

/** Supports compiled WebSocket plugins that look for the TLS file reader in this package. */
@InternalApi
@NullMarked
package dev.hearsay.socket.tls;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
