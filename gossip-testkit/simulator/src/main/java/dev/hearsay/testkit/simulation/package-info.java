// SPDX-License-Identifier: Apache-2.0

/**
 * Production nodes in virtual time. Every run is reproducible, because it uses one thread, one
 * event queue and one seed for all random numbers.
 *
 * <p>Start with {@link dev.hearsay.testkit.simulation.Simulation}.
 */
@NullMarked
package dev.hearsay.testkit.simulation;

import org.jspecify.annotations.NullMarked;
