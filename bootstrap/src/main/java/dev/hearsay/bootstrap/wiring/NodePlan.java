// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Endpoint;

/**
 * The settings and endpoints of a node.
 *
 * @param settings the timing settings and limits
 * @param internalEndpoint the endpoint at which the local organization reaches the node
 * @param externalEndpoint the endpoint at which other organizations reach the node, or {@link
 *     Endpoint#NONE} to hide the node from them
 */
public record NodePlan(
    NodeSettings settings, Endpoint internalEndpoint, Endpoint externalEndpoint) {}
