// SPDX-License-Identifier: Apache-2.0

/** Keeps the WebSocket plugin of release {@code f99477bf} working. */
@InternalApi
@NullMarked
package dev.hearsay.socket.tls;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
