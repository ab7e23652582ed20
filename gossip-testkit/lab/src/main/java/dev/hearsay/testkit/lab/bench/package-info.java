// SPDX-License-Identifier: Apache-2.0

/**
 * {@code hearsay bench}: {@link dev.hearsay.testkit.lab.bench.DisseminationRun} measures how fast
 * blocks reach all nodes of a network and which resources that takes.
 */
@NullMarked
package dev.hearsay.testkit.lab.bench;

import org.jspecify.annotations.NullMarked;
