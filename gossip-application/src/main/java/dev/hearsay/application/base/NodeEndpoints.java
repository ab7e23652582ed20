// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import java.util.List;

/**
 * The node's own endpoints and those of its bootstrap peers.
 *
 * @param internal the endpoint at which the local organization reaches the node
 * @param alternatives other candidates for {@code internal}, if it was detected automatically on a
 *     machine with several addresses
 * @param external the endpoint at which other organizations reach the node, or {@link
 *     Endpoint#NONE} to hide the node from them
 * @param bootstrap the peers in the local organization that the node contacts at startup
 * @param listed whether Fabric's service discovery should list the external endpoint
 */
@InternalApi
public record NodeEndpoints(
    Endpoint internal,
    List<Endpoint> alternatives,
    Endpoint external,
    List<Endpoint> bootstrap,
    boolean listed) {
  /** Makes unmodifiable copies of the lists. */
  public NodeEndpoints {
    alternatives = List.copyOf(alternatives);
    bootstrap = List.copyOf(bootstrap);
  }
}
