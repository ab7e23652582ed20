// SPDX-License-Identifier: Apache-2.0

/** Tests of the contracts with broken adapters, and of in-memory adapters in virtual time. */
@NullMarked
package dev.hearsay.testkit.memory;

import org.jspecify.annotations.NullMarked;
