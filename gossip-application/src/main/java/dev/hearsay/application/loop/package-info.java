// SPDX-License-Identifier: Apache-2.0

/**
 * Runs a node in production. The node's thread takes its inputs and timers from an {@link
 * dev.hearsay.application.loop.InputQueue}, and {@link dev.hearsay.application.loop.OffloadPool}
 * runs its slow work.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.loop;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
