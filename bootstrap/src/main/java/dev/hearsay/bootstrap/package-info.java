// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay} executable, whose commands {@link dev.hearsay.bootstrap.Main} runs. Nodes are
 * configured by the {@code configuration} package, created by {@code wiring} and run by {@code
 * node}. The {@code lab} package supports experiments and benchmarks, and only {@code Main} depends
 * on it.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
