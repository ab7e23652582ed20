// SPDX-License-Identifier: Apache-2.0

/**
 * Fault injection. Faults are named, generated from a seed, scheduled in virtual time, and undone
 * when they end.
 *
 * <p>Start with {@link dev.hearsay.testkit.fault.FaultKind}, which lists all faults. A {@link
 * dev.hearsay.testkit.fault.FaultSchedule} holds the faults of one run, and a {@link
 * dev.hearsay.testkit.fault.FaultInjector} injects them. Adversaries are in {@link
 * dev.hearsay.testkit.adversary}.
 */
@NullMarked
package dev.hearsay.testkit.fault;

import org.jspecify.annotations.NullMarked;
