// SPDX-License-Identifier: Apache-2.0

/**
 * Runs the production code for committing blocks in virtual time. The simulated chain contains
 * configuration updates, and the simulated disks can fill up and can lose data in a crash.
 *
 * <p>Start with {@link dev.hearsay.testkit.commit.SimulatedCommitter}. The simulation that runs in
 * the browser must not depend on this package, because the production commit code uses logging that
 * cannot be compiled for the browser.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
