// SPDX-License-Identifier: Apache-2.0

/**
 * The properties that must hold in every simulation, whatever faults occur.
 *
 * <p>Each {@link dev.hearsay.testkit.invariant.Invariant} is checked after every event. {@link
 * dev.hearsay.testkit.invariant.Liveness} is checked after the faults have ended.
 */
@NullMarked
package dev.hearsay.testkit.invariant;

import org.jspecify.annotations.NullMarked;
