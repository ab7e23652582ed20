// SPDX-License-Identifier: Apache-2.0

/**
 * The startup sequence of a complete node, implemented by {@link
 * dev.hearsay.peer.startup.NodeStartup}. The CLI, the demo, the benchmarks and embedded nodes all
 * use it, regardless of how their adapters are chosen. {@link dev.hearsay.peer.startup.Readiness}
 * decides when a started node has caught up.
 */
@NullMarked
package dev.hearsay.peer.startup;

import org.jspecify.annotations.NullMarked;
