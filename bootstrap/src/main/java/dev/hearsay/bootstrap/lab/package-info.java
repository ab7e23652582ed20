// SPDX-License-Identifier: Apache-2.0

/**
 * Chooses the adapters for the nodes in {@code demo} and {@code bench}, and wires these nodes with
 * the same {@link dev.hearsay.bootstrap.wiring.HearsayModule} that {@code hearsay node} uses.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.lab;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
