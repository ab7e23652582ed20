// SPDX-License-Identifier: Apache-2.0

/**
 * The program {@code hearsay}: {@link dev.hearsay.bootstrap.Main} runs the commands. Nodes are
 * configured by {@code settings}, created by {@code wiring} and run by {@code node}. Packages below
 * {@code lab} are for trying and measuring; no other package depends on them.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
