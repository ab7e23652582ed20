// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.ForwardingComm;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Sends the outbound connections of an in-process member's transport plugin through the relay. A
 * plugin cannot resolve the nodes' names and need not support a proxy, so it dials a loopback port
 * that leads to the node instead. The nodes' TLS certificates are valid for that address.
 */
final class RelayedComm extends ForwardingComm {
  private final UnaryOperator<Endpoint> tunnels;

  /**
   * Wraps a transport.
   *
   * @param tunnels maps a node's endpoint to the address to dial
   */
  RelayedComm(Comm transport, UnaryOperator<Endpoint> tunnels) {
    super(transport);
    this.tunnels = tunnels;
  }

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    super.dial(link, tunnels.apply(endpoint));
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    super.ping(token, tunnels.apply(endpoint));
  }

  /** Returns empty, because only the relay can resolve the names. */
  @Override
  public Optional<Resolver> resolver() {
    return Optional.empty();
  }
}
