// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay simulate} command, which uses the test kit to simulate whole networks in
 * virtual time. {@link dev.hearsay.testkit.lab.simulate.SimulateCommand} prints a full report for
 * one seed, and {@link dev.hearsay.testkit.lab.simulate.SeedSweep} summarizes the results for many
 * seeds.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
