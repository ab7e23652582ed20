// SPDX-License-Identifier: Apache-2.0

/**
 * Runs the production commit use case in virtual time, on a chain with configuration updates and on
 * disks that fill up and lose data in a crash.
 *
 * <p>Start with {@link dev.hearsay.testkit.commit.SimulatedCommitter}. The simulation that runs in
 * the browser must not depend on this package, because the logging code in the commit use case
 * cannot be compiled for the browser.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
