// SPDX-License-Identifier: Apache-2.0

/**
 * The logging of the program: where lines go, and which levels are on. Programs that embed a node
 * configure their own.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.log;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
