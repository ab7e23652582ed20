// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;

/**
 * A peer whose endpoint is configured in advance. A node discovers all other peers through its
 * seeds.
 */
public sealed interface Seed {

  /** Returns the peer's endpoint. Endpoints are compared as strings. */
  Endpoint endpoint();

  /** A peer in the local organization that is listed in the node's settings. */
  record Bootstrap(Endpoint endpoint) implements Seed {
    /**
     * Validates the endpoint.
     *
     * @throws IllegalArgumentException if the endpoint is not dialable; the message includes the
     *     endpoint
     */
    public Bootstrap {
      if (endpoint == null || !endpoint.isDialable()) {
        throw new IllegalArgumentException(
            "the bootstrap endpoint is '" + endpoint + "'; it must be host:port");
      }
    }
  }

  /**
   * An anchor peer, which an organization lists in a channel's configuration. An anchor peer listed
   * by the local organization must belong to that organization. Anchor peers of other organizations
   * are not checked in this way. An endpoint that is not dialable is ignored.
   *
   * @param declaredOrg the organization that lists the anchor peer
   */
  record Anchor(Endpoint endpoint, OrgId declaredOrg) implements Seed {}
}
