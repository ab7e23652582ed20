// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Orderers of one organization, and a client that may read their channel. */
final class TestOrderers implements AutoCloseable {

  static final String CHANNEL = "contract";

  private final TestAuthority authority;
  private final GrpcTransports transports;
  private final List<TestOrderer> started = new ArrayList<>();
  private final List<GrpcOrdererClient> clients = new ArrayList<>();

  TestOrderers(TestAuthority authority) {
    this(authority, new GrpcTransports(2));
  }

  /** Takes ownership of the transports. */
  TestOrderers(TestAuthority authority, GrpcTransports transports) {
    this.transports = transports;
    this.authority = authority;
  }

  /** What the configuration of the channel says about the organization. */
  List<Bytes> tlsRoots() {
    return List.of(Bytes.utf8(authority.rootPem()));
  }

  /** Starts an orderer. */
  TestOrderer start() {
    return start(authority.issue("orderer", TestNodes.HOST));
  }

  /** Starts an orderer with this certificate, which requires certificates of the authority. */
  TestOrderer start(Issued files) {
    return start(files, 0);
  }

  /** Starts an orderer at the address of an orderer that has stopped. */
  TestOrderer restart(TestOrderer stopped) {
    return start(authority.issue("orderer", TestNodes.HOST), stopped.orderer().endpoint().port());
  }

  private TestOrderer start(Issued files, int port) {
    TransportSecurity.MutualTls tls = TestNodes.verifyingClients(files, authority.root());
    TestOrderer orderer =
        new TestOrderer(CHANNEL, TlsContexts.load(tls).server(), tlsRoots(), port);
    started.add(orderer);
    return orderer;
  }

  /** The TLS setup of an orderer, for a server that stands in for one. */
  SslContext serverTls() {
    Issued files = authority.issue("proxy", TestNodes.HOST);
    return TlsContexts.load(TestNodes.verifyingClients(files, authority.root())).server();
  }

  /** Settings for a client with a certificate of the authority. */
  GrpcOrdererSettings settings() {
    return settings(TestNodes.LONG_TIMEOUTS.dial());
  }

  /** The same with a timeout for connecting. */
  GrpcOrdererSettings settings(Duration connectTimeout) {
    GrpcOrdererSettings defaults =
        GrpcOrdererSettings.defaults(TestNodes.tls(authority.issue("client")));
    return new GrpcOrdererSettings(
        defaults.security(),
        connectTimeout,
        defaults.keepaliveInterval(),
        defaults.keepaliveTimeout());
  }

  GrpcOrdererClient client() {
    return client(settings(), UnaryOperator.identity(), InstantSource.system());
  }

  GrpcOrdererClient client(
      GrpcOrdererSettings settings, UnaryOperator<Bytes> sign, InstantSource clock) {
    return client(settings, sign, clock, GrpcLimits.Sizes.DEFAULTS);
  }

  GrpcOrdererClient client(
      GrpcOrdererSettings settings,
      UnaryOperator<Bytes> sign,
      InstantSource clock,
      GrpcLimits.Sizes sizes) {
    return client(settings, sign, clock, sizes, Map.of());
  }

  /** A client in a process with these environment variables. */
  GrpcOrdererClient client(Map<String, String> environment) {
    return client(TestNodes.LONG_TIMEOUTS.dial(), environment);
  }

  /** The same with a timeout for connecting. */
  GrpcOrdererClient client(Duration connectTimeout, Map<String, String> environment) {
    return client(
        settings(connectTimeout),
        UnaryOperator.identity(),
        InstantSource.system(),
        GrpcLimits.Sizes.DEFAULTS,
        environment);
  }

  private GrpcOrdererClient client(
      GrpcOrdererSettings settings,
      UnaryOperator<Bytes> sign,
      InstantSource clock,
      GrpcLimits.Sizes sizes,
      Map<String, String> environment) {
    PeerIdentity self = new PeerIdentity(Bytes.utf8("client"));
    GrpcOrdererClient client =
        new GrpcOrdererClient(settings, transports, self, sign, clock, sizes, environment);
    clients.add(client);
    return client;
  }

  @Override
  public void close() {
    clients.forEach(GrpcOrdererClient::close);
    started.forEach(TestOrderer::stop);
    transports.close();
  }
}
