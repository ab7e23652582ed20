// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import java.util.List;

/**
 * Endpoints of the node and its bootstrap peers.
 *
 * @param internal where its own organization reaches it
 * @param alternatives what {@code internal} could be instead, if it was detected on a machine with
 *     several addresses
 * @param external where other organizations reach it; {@link Endpoint#NONE} hides it from them
 * @param bootstrap peers of its own organization that it contacts at start
 */
@InternalApi
public record NodeEndpoints(
    Endpoint internal, List<Endpoint> alternatives, Endpoint external, List<Endpoint> bootstrap) {
  /** Keeps unmodifiable copies. */
  public NodeEndpoints {
    alternatives = List.copyOf(alternatives);
    bootstrap = List.copyOf(bootstrap);
  }
}
