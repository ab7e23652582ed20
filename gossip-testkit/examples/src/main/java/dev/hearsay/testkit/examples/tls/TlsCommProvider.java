// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;

/** The plugin that registers {@link TlsComm} under the name {@code tls-socket}. */
public final class TlsCommProvider implements TransportProvider {

  @Override
  public String name() {
    return "tls-socket";
  }

  @Override
  public TransportAdapter create(ConfiguredNode node) {
    TlsCredentials tls =
        node.tls().orElseThrow(() -> new IllegalArgumentException("it requires TLS: enable it"));
    TlsFiles files = new TlsFiles(tls.certificate(), tls.key(), tls.roots());
    TlsLimits defaults = TlsLimits.DEFAULTS;
    TlsLimits limits =
        new TlsLimits(
            node.maxMessageBytes(),
            Math.min(node.maxMessageBytes(), defaults.firstMessageBytes()),
            defaults.unsentBytes(),
            defaults.connections(),
            defaults.connectionsPerAddress());
    TlsComm comm =
        new TlsComm(
            TlsSettings.of(node.listenHost(), node.listenPort(), files).withLimits(limits),
            node.codec());
    return TransportAdapter.of(comm, comm::port);
  }
}
