// SPDX-License-Identifier: Apache-2.0

/**
 * {@code hearsay simulate}: simulations of whole networks in virtual time, which the test kit runs.
 * {@link dev.hearsay.testkit.lab.simulate.SingleRun} reports one seed in full, and {@link
 * dev.hearsay.testkit.lab.simulate.SeedSweep} summarizes many.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
