// SPDX-License-Identifier: Apache-2.0

/**
 * Repairs the prefix tree, by requesting a block whose push is a few milliseconds late. {@code
 * LazyPush} exchanges the messages, {@code ExpectedBlocks} decides which peer to ask for which
 * block, and {@code PushTimeout} learns how long a push may take.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.lazypush;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
