// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the node builder for an in-process member, and owns what its plugins need. */
final class EmbeddedMember implements AutoCloseable {
  private final MemberSettings settings;
  private final NodeNames names;
  private final Closer closer = new Closer();

  /** The loopback address that leads to each node. */
  private final Map<NodeAddresses, Endpoint> tunnels = new HashMap<>();

  EmbeddedMember(MemberSettings settings, NodeNames names) {
    this.settings = settings;
    this.names = names;
  }

  MemberSettings settings() {
    return settings;
  }

  /**
   * Returns a builder with the member's settings and plugins. An embedded node has no store for
   * private data, so such a plugin is not used.
   *
   * @param algorithm the keys' algorithm, or null if Fabric supports it
   */
  NodeBuilder builder(List<Plugin> plugins, @Nullable SignatureAlgorithm algorithm) {
    ConfiguredNode node = settings.context();
    NodeBuilder builder =
        last(plugins, CryptoProvider.class)
            .map(crypto -> withCrypto(crypto.create(node), node))
            .orElseGet(() -> withBuiltInCrypto(algorithm))
            .endpoint(settings.getEndpoint())
            .listen(settings.getListen())
            .proxy(settings.getProxy())
            .bootstrap(settings.getBootstrap().toArray(String[]::new))
            .settings(settings.getSettings());
    last(plugins, TransportProvider.class)
        .map(provider -> provider.create(node))
        .ifPresent(
            own -> builder.transport(new RelayedComm(own.comm(), this::tunnelTo), own.trust()));
    last(plugins, StrategyProvider.class).ifPresent(builder::strategy);
    all(plugins, MetricsProvider.class)
        .forEach(provider -> builder.metrics(closedLater(provider.create(node))));
    return builder;
  }

  private static <P> Stream<P> all(List<Plugin> plugins, Class<P> kind) {
    return plugins.stream().map(Plugin::provider).filter(kind::isInstance).map(kind::cast);
  }

  private static <P> Optional<P> last(List<Plugin> plugins, Class<P> kind) {
    return all(plugins.reversed(), kind).findFirst();
  }

  private static NodeBuilder withCrypto(CryptoAdapter crypto, ConfiguredNode node) {
    TlsCredentials tls = node.tls().orElseThrow();
    return EmbeddedNode.crypto(crypto.service(), crypto.advisor(), crypto.channels())
        .tls(tls.certificate(), tls.key(), tls.roots().toArray(Path[]::new));
  }

  private NodeBuilder withBuiltInCrypto(@Nullable SignatureAlgorithm algorithm) {
    NodeBuilder builder = EmbeddedNode.member(settings.getMspId(), settings.getFolder());
    return algorithm == null ? builder : builder.algorithm(algorithm);
  }

  private synchronized GossipMetrics closedLater(GossipMetrics listener) {
    if (listener instanceof AutoCloseable resource) {
      closer.register(resource);
    }
    return listener;
  }

  /** Returns the address to dial for an endpoint. Endpoints outside the network are unchanged. */
  private synchronized Endpoint tunnelTo(Endpoint endpoint) {
    return names
        .lookUp(endpoint.text())
        .map(node -> tunnels.computeIfAbsent(node, this::openTunnel))
        .orElse(endpoint);
  }

  private Endpoint openTunnel(NodeAddresses node) {
    try {
      InetSocketAddress local = closer.register(settings.openTunnelTo(node)).address();
      return Endpoint.of(local.getAddress().getHostAddress(), local.getPort());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a tunnel to " + node.name(), e);
    }
  }

  /** Closes the tunnels and the metrics plugins. */
  @Override
  public synchronized void close() {
    settings.close();
    closer.close();
  }
}
