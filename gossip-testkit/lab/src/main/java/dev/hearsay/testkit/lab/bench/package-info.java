// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay bench} commands. {@link dev.hearsay.testkit.lab.bench.DisseminationRun}
 * measures how fast blocks reach all nodes in a network and how many resources the nodes use to
 * spread them.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.bench;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
