// SPDX-License-Identifier: Apache-2.0

/**
 * Deterministic, keyless implementations of the crypto ports for simulations and tests. They
 * produce the same identities, signatures and results in every run.
 *
 * <p>One {@link dev.hearsay.testkit.crypto.KeylessAuthority} issues all identities in a simulation,
 * and each node verifies them with its own {@link dev.hearsay.testkit.crypto.KeylessCrypto}.
 */
@NullMarked
package dev.hearsay.testkit.crypto;

import org.jspecify.annotations.NullMarked;
