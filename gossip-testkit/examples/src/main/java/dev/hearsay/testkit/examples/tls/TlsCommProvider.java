// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.socket.TcpTransport;

/** The plugin named {@code tls-socket}, which is {@link TcpTransport} with mandatory TLS. */
public final class TlsCommProvider implements TransportProvider {

  @Override
  public String name() {
    return "tls-socket";
  }

  @Override
  public TransportAdapter create(ConfiguredNode node) {
    if (node.tls().isEmpty()) {
      throw new IllegalArgumentException("it requires TLS: enable it");
    }
    return new TcpTransport().create(node);
  }
}
