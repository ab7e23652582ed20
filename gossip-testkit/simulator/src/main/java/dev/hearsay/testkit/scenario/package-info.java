// SPDX-License-Identifier: Apache-2.0

/**
 * Scenarios. Each one describes a network with organizations, channels, blocks and faults in a few
 * settings, and produces a report of the run.
 *
 * <p>Start with {@link dev.hearsay.testkit.scenario.Scenario}.
 */
@NullMarked
package dev.hearsay.testkit.scenario;

import org.jspecify.annotations.NullMarked;
