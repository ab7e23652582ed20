// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.domain.id.Endpoint;

/**
 * The names and endpoints of a node in a {@link HearsayNetwork}. The host names of the internal and
 * external endpoints both resolve to the relay, so all connections to the node go through the
 * relay. Only the relay uses the container's own host name.
 *
 * @param name the node's name, for example {@code peer0.org1}
 * @param mspId the node's organization
 * @param port the port on which the relay accepts connections for this node
 * @param ownPort the port on which the node itself listens
 */
record NodeAddresses(String name, String mspId, int port, int ownPort) {
  /**
   * The orderer that the genesis block lists. It is listed even if the network has no orderer
   * container.
   */
  static final NodeAddresses ORDERER =
      new NodeAddresses("orderer0.orderer", "OrdererMSP", 7050, 7050);

  private static final String INTERNAL = ".inside";

  /** Returns the endpoint used by nodes in the same organization. */
  Endpoint internalEndpoint() {
    return Endpoint.of(internalName(), port);
  }

  String internalName() {
    return name + INTERNAL;
  }

  /**
   * Returns the wildcard that certificates use to cover the internal names of all of an
   * organization's nodes.
   */
  static String internalNames(OrganizationPlan organization) {
    return "*." + organization.domain() + INTERNAL;
  }

  /** Returns the endpoint used by nodes in other organizations. */
  Endpoint externalEndpoint() {
    return Endpoint.of(name, port);
  }

  /**
   * Returns the host name of the node's container. The relay has this name too, so that it exists
   * even while the node is down. The container runtime would pass a query for an unknown name to an
   * outside name server, which may never answer.
   */
  String containerName() {
    return name + ".hidden";
  }
}
