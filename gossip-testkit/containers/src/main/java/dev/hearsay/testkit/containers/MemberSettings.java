// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.MemberContext;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.testkit.containers.relay.ClientTunnel;
import dev.hearsay.testkit.containers.relay.RelayAddress;
import dev.hearsay.testkit.containers.relay.ReverseTunnel;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings that a node on the test host needs in order to join a {@link HearsayNetwork}. They
 * are intended for an application that configures its own node. Each getter corresponds to the
 * {@link NodeBuilder} method of the same name.
 *
 * <p>The host and the containers cannot resolve each other's names, so all connections go through
 * the network's relay. The relay acts as an HTTP proxy for connections to the containers, and uses
 * a tunnel for connections back to the host.
 */
public final class MemberSettings {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final NodeSetup setup;
  private final RelayAddress relay;
  private final int port;
  private final ReverseTunnel tunnel;

  MemberSettings(NodeSetup setup, RelayAddress relay) {
    this.setup = setup;
    this.relay = relay;
    try {
      port = freePort(0);
      tunnel = ReverseTunnel.open(relay, setup.node().name(), port);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot connect this machine to the network", e);
    }
  }

  private static int freePort(int wanted) throws IOException {
    try (ServerSocket probe = new ServerSocket(wanted, 1, LOOPBACK)) {
      return probe.getLocalPort();
    }
  }

  /** Returns the organization's MSP ID, to pass to {@link EmbeddedNode#member}. */
  public String getMspId() {
    return setup.node().mspId();
  }

  /**
   * Returns the directory that contains {@code msp} and {@code tls}, to pass to {@link
   * EmbeddedNode#member}.
   */
  public Path getFolder() {
    return setup.keys().directory();
  }

  /** Returns the endpoint at which other nodes reach this node, such as {@code peer3.org1:7057}. */
  public String getEndpoint() {
    return setup.node().externalEndpoint().text();
  }

  /** Returns the local address that the node must listen on. */
  public String getListen() {
    return Endpoint.of(LOOPBACK.getHostAddress(), port).text();
  }

  /**
   * Returns the URL of the HTTP proxy through which the node reaches the other nodes and the
   * orderer.
   */
  public String getProxy() {
    Endpoint address = Endpoint.of(relay.socket().getHostString(), relay.socket().getPort());
    return "http://%s:%s@%s".formatted(setup.node().name(), relay.secret(), address.text());
  }

  /**
   * Returns the endpoints of the organization's initial nodes, which start together with the
   * network.
   */
  public List<String> getBootstrap() {
    return setup.bootstrap().stream().map(Endpoint::text).toList();
  }

  /**
   * Returns the timing settings that the other nodes use. With longer intervals, this node would
   * occasionally be declared dead.
   */
  public NodeSettings getSettings() {
    NodeSettings defaults = NodeSettings.defaults();
    return defaults.with(
        defaults
            .discovery()
            .with(changed -> {
              changed.aliveTimeInterval = setup.aliveInterval();
              changed.aliveExpirationTimeout = setup.expiration();
              changed.reconnectInterval = setup.aliveInterval();
            }));
  }

  /** Returns the description of the node for its plugins. */
  ConfiguredNode context() {
    Path data = getFolder().resolve("data-" + port);
    return new MemberContext(
        new OrgId(getMspId()),
        setup.keys().mspFolder(),
        MemberContext.tlsFiles(setup.keys().tlsFolder()),
        LOOPBACK.getHostAddress(),
        port,
        new ProtobufCodec(),
        data);
  }

  /** Opens a loopback port that leads to another node, subject to this node's faults. */
  ClientTunnel openTunnelTo(NodeAddresses other) throws IOException {
    return ClientTunnel.open(relay, setup.node().name(), other.name());
  }

  /** Returns whether a node with these settings is running. */
  boolean isInUse() {
    try {
      return freePort(port) != port;
    } catch (IOException taken) {
      return true;
    }
  }

  /** Closes the tunnel, so that no new connections reach the node. */
  void close() {
    tunnel.close();
  }
}
