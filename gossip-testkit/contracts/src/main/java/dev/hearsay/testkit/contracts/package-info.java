// SPDX-License-Identifier: Apache-2.0

/**
 * Contract tests for the ports in {@code dev.hearsay.domain.port}, with one abstract class per
 * port. To test an adapter, extend its port's contract and implement the abstract methods that
 * create the adapter. The inherited tests check everything that the domain relies on.
 *
 * <p>A test fails if it waits 10 s for the adapter, and the contract then skips its remaining
 * tests. On a slow machine or in a debugger, raise this timeout with the system property {@code
 * hearsay.contracts.timeoutSeconds}.
 *
 * <p>The tests of the contracts themselves are in the simulator's module, which depends on this
 * one.
 */
@NullMarked
package dev.hearsay.testkit.contracts;

import org.jspecify.annotations.NullMarked;
