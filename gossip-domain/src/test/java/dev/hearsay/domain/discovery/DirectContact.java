// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.discovery;

/** The ways in which a member sends its own heartbeat to a node. */
enum DirectContact {
  PUSH,
  REQUEST,
  RESPONSE;

  void send(DiscoveryFixture node, SimplePeer member, long sequence) {
    switch (this) {
      case PUSH -> node.push(node.alive(member, 1, sequence));
      case REQUEST -> node.request(member, 1, node.alive(member, 1, sequence).envelope());
      case RESPONSE -> node.respondAlive(member, 1, sequence);
    }
  }
}
