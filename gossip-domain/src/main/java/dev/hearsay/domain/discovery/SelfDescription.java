// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;

/**
 * The information that a node publishes about itself in its heartbeats.
 *
 * @param externalEndpoint the endpoint that other organizations use; {@link Endpoint#NONE} makes
 *     the node invisible to them
 * @param internalEndpoint the endpoint used within the local organization; required
 * @param metadata arbitrary application-defined bytes
 * @param identity the node's identity
 */
public record SelfDescription(
    Endpoint externalEndpoint,
    Endpoint internalEndpoint,
    Bytes metadata,
    ValidatedIdentity identity) {

  /**
   * Validates the endpoints, which are published exactly as given.
   *
   * @throws IllegalArgumentException if an endpoint is not dialable; the message identifies the
   *     endpoint
   */
  public SelfDescription {
    requireDialable("internal", internalEndpoint);
    if (!externalEndpoint.isNone()) {
      requireDialable("external", externalEndpoint);
    }
  }

  /** Returns the node's PKI-ID. */
  public PkiId pkiId() {
    return identity.pkiId();
  }

  /** Returns the node's organization. */
  public OrgId org() {
    return identity.org();
  }

  private static void requireDialable(String which, Endpoint endpoint) {
    if (!endpoint.isDialable()) {
      throw new IllegalArgumentException(
          "the %s endpoint is '%s'; it must be host:port with a port from 1 to 65535"
              .formatted(which, endpoint));
    }
  }
}
