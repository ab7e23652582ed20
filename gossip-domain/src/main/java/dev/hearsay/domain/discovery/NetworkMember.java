// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;

/**
 * A member of the network, as known to this node.
 *
 * @param pkiId the member's PKI-ID
 * @param externalEndpoint the endpoint that other organizations use; may be {@link Endpoint#NONE}
 * @param internalEndpoint the endpoint used within the member's organization; {@link Endpoint#NONE}
 *     for members of other organizations
 * @param metadata arbitrary bytes defined by the member's application
 * @param envelope the member's newest heartbeat, as it arrived
 */
public record NetworkMember(
    PkiId pkiId,
    Endpoint externalEndpoint,
    Endpoint internalEndpoint,
    Bytes metadata,
    Envelope envelope)
    implements Reachable {

  /**
   * Returns the endpoint that this node dials: the internal endpoint if it is known, and otherwise
   * the external endpoint.
   */
  public Endpoint preferredEndpoint() {
    return internalEndpoint.isNone() ? externalEndpoint : internalEndpoint;
  }

  @Override
  public PeerAddress address() {
    return new PeerAddress(pkiId, preferredEndpoint());
  }
}
