// SPDX-License-Identifier: Apache-2.0

/** The connection handling that the gRPC and socket transports share. */
@InternalApi
@NullMarked
package dev.hearsay.net;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
