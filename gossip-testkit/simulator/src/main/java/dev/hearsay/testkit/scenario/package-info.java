// SPDX-License-Identifier: Apache-2.0

/**
 * Simulation scenarios. Each scenario uses a few settings to describe a network's organizations,
 * channels, blocks and faults. Running the scenario produces a report.
 *
 * <p>Start with {@link dev.hearsay.testkit.scenario.Scenario}.
 */
@NullMarked
package dev.hearsay.testkit.scenario;

import org.jspecify.annotations.NullMarked;
