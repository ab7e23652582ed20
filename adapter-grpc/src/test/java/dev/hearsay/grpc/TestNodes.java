// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Nodes on the loopback interface that share threads, and are closed together. */
final class TestNodes implements AutoCloseable {

  static final String HOST = "127.0.0.1";

  /** Long enough for a busy machine. */
  private static final Duration LONG = Duration.ofSeconds(15);

  /** For tests without timeouts. */
  static final GrpcTimeouts LONG_TIMEOUTS = new GrpcTimeouts(LONG, LONG, LONG, LONG, LONG);

  /** For tests of the establishment timeout. */
  static final GrpcTimeouts SHORT_ESTABLISHMENT =
      new GrpcTimeouts(LONG, LONG, Duration.ofSeconds(3), LONG, LONG);

  /** For tests of the finish timeout. */
  static final GrpcTimeouts SHORT_FINISH =
      new GrpcTimeouts(LONG, LONG, LONG, LONG, Duration.ofMillis(200));

  private long dials = 100;
  private final GrpcTransports transports;
  private final List<CommStation> stations = new ArrayList<>();

  TestNodes() {
    this(new GrpcTransports(2));
  }

  /** Nodes that share {@code transports}, which are closed with them. */
  TestNodes(GrpcTransports transports) {
    this.transports = transports;
  }

  /** Settings for a node with any free port. */
  static GrpcSettings settings(TransportSecurity security) {
    return GrpcSettings.defaults(new Listen.OwnServer(HOST, 0), security)
        .withTimeouts(LONG_TIMEOUTS);
  }

  /** TLS that accepts any client certificate. */
  static MutualTls tls(Issued files, Path... roots) {
    return MutualTls.of(new KeyFiles(files.certificate(), files.key()), List.of(roots));
  }

  /** TLS that verifies the certificates of clients, too. */
  static MutualTls verifyingClients(Issued files, Path... roots) {
    return tls(files, List.of(roots), new ClientAuth.Required(List.of()), TlsVersion.values());
  }

  static MutualTls tls(Issued files, List<Path> roots, ClientAuth clients, TlsVersion... versions) {
    KeyFiles keys = new KeyFiles(files.certificate(), files.key());
    return new MutualTls(keys, keys, roots, clients, List.of(versions));
  }

  /** A node that is not started yet. */
  CommStation node(GrpcSettings settings) {
    return node(settings, "");
  }

  /** A node behind a proxy that is not started yet. */
  CommStation node(GrpcSettings settings, String proxy) {
    GrpcComm comm = new GrpcComm(settings, transports, proxy);
    CommStation station = CommStation.of(comm, () -> Endpoint.of(HOST, comm.port()));
    stations.add(station);
    return station;
  }

  CommStation started(GrpcSettings settings) {
    return node(settings).start();
  }

  CommStation started(TransportSecurity security) {
    return started(settings(security));
  }

  /** Starts a node that trusts only the CA that has issued its certificate for {@code hosts}. */
  CommStation secured(TestAuthority authority, String... hosts) {
    return started(tls(authority.issue("node", hosts), authority.root()));
  }

  CommStation startedPlaintext(UnaryOperator<GrpcSettings> change) {
    return started(change.apply(settings(new TransportSecurity.Plaintext())));
  }

  CommStation startedPlaintext() {
    return startedPlaintext(settings -> settings);
  }

  /** Returns whether a ping from a new node is answered. */
  boolean isAnswered(Endpoint server) {
    return isAnswered(startedPlaintext(), server);
  }

  /** Returns whether the first ping from {@code client} is answered. */
  static boolean isAnswered(CommStation client, Endpoint server) {
    client.comm().ping(1, server);
    return client.recorder().await(CommReport.Pinged.class, _ -> true).answered();
  }

  /** Asserts that a dial fails, and returns the reason. */
  String failedDial(CommStation client, Endpoint server) {
    LinkId link = LinkId.outbound(++dials);
    client.comm().dial(link, server);
    CommReport.Down down = client.recorder().awaitDown(link);
    assertThat(down.cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    return down.detail();
  }

  static CommReport.Refused awaitRefused(CommStation node) {
    return node.recorder().await(CommReport.Refused.class, _ -> true);
  }

  /** The transport of a station. */
  static GrpcComm grpc(CommStation station) {
    return (GrpcComm) station.comm();
  }

  @Override
  public void close() {
    stations.forEach(station -> station.comm().close());
    transports.close();
    stations.forEach(station -> station.recorder().assertOrderly());
  }
}
