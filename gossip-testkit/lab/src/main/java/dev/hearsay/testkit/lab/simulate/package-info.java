// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay simulate} command, which uses the test kit to simulate whole networks in
 * virtual time. {@link dev.hearsay.testkit.lab.simulate.SingleRun} reports on one seed in full, and
 * {@link dev.hearsay.testkit.lab.simulate.SeedSweep} summarizes many.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
