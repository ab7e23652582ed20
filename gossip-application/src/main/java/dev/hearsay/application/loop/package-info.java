// SPDX-License-Identifier: Apache-2.0

/**
 * Runs a node in production: {@link dev.hearsay.application.loop.NodeThread} passes it the inputs
 * of an {@link dev.hearsay.application.loop.InputQueue}, timers included, and {@link
 * dev.hearsay.application.loop.OffloadPool} does its slow work.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.loop;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
