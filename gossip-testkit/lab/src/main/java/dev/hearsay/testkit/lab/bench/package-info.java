// SPDX-License-Identifier: Apache-2.0

/**
 * {@code hearsay bench}: {@link dev.hearsay.testkit.lab.bench.DisseminationRun} measures how fast
 * blocks reach all nodes of a network and which resources that takes.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.bench;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
