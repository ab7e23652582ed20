// SPDX-License-Identifier: Apache-2.0

/**
 * The startup sequence of a complete node: {@link dev.hearsay.application.startup.NodeStartup}. The
 * CLI, the demo, the benchmarks and embedded nodes all use it, whoever has chosen their adapters.
 */
@NullMarked
package dev.hearsay.application.startup;

import org.jspecify.annotations.NullMarked;
