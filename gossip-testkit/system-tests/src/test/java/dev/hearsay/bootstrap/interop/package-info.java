// SPDX-License-Identifier: Apache-2.0

/**
 * Tests with Fabric peers. They run if the variable {@code FABRIC_BIN} names a folder with Fabric's
 * programs, and are skipped otherwise. Each class starts its own {@link
 * dev.hearsay.bootstrap.interop.FabricNetwork} on loopback.
 *
 * <p>Those with the tag {@code fabric-core} run for every change, with shorter timers.
 *
 * <p>The conformance tests check the behaviour of Fabric that Hearsay relies on, with a {@link
 * dev.hearsay.bootstrap.interop.ManualStream}. {@link
 * dev.hearsay.bootstrap.interop.MixedNetworkTest} runs Hearsay nodes beside Fabric peers.
 *
 * <p>{@link dev.hearsay.bootstrap.interop.UpgradeTest} needs old Hearsay releases instead of
 * Fabric.
 */
@NullMarked
package dev.hearsay.bootstrap.interop;

import org.jspecify.annotations.NullMarked;
