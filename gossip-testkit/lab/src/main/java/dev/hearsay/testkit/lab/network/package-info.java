// SPDX-License-Identifier: Apache-2.0

/**
 * Networks of production nodes in one process, for demos and benchmarks. Each node has its own
 * keys, endpoints and links; only threads are shared.
 *
 * <p>{@link dev.hearsay.testkit.lab.network.LocalNetwork} creates, starts and stops the nodes that
 * a {@link dev.hearsay.testkit.lab.network.NetworkPlan} describes. The composition root in the
 * {@code bootstrap} module wires the nodes. This package accesses the composition root through the
 * {@link dev.hearsay.testkit.lab.network.LabHost} interface.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
