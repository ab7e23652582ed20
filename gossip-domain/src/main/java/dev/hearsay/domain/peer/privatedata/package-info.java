// SPDX-License-Identifier: Apache-2.0

/**
 * The rules for storing private data: what is kept, for how long, and what is evicted first.
 * Implementations of {@link dev.hearsay.domain.port.TransientStore} provide the underlying storage.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.peer.privatedata;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
