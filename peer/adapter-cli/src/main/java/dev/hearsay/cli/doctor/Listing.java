// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.peer.NodeEndpoints;

/** Whether Fabric's service discovery lists a node, and what follows from that. */
enum Listing {
  NO_EXTERNAL_ENDPOINT("not listed, because peer.gossip.externalEndpoint is empty"),
  HIDDEN(
      "not listed, because hearsay.listInServiceDiscovery is false. Fabric peers send this node no"
          + " private data, do not catch up from it, and ignore it in leader elections"),
  LISTED(
      "listed, because peer.gossip.externalEndpoint is set. Applications that use service discovery"
          + " through Fabric's Node, Java or Go SDK can hang or fail; Gateway API clients are not"
          + " affected");

  private final String description;

  Listing(String description) {
    this.description = description;
  }

  static Listing of(NodeEndpoints endpoints) {
    if (endpoints.external().isNone()) {
      return NO_EXTERNAL_ENDPOINT;
    }
    return endpoints.listed() ? LISTED : HIDDEN;
  }

  String description() {
    return description;
  }
}
