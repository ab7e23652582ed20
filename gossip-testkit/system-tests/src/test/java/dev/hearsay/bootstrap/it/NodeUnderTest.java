// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Module;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.gossip.ServiceModule;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.LinkOpened;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A node of Org1 that trusts no other organization. Its transport accepts any TLS certificate, or
 * none, so that the node has to reject peers by itself.
 */
final class NodeUnderTest implements AutoCloseable {
  /** The largest message that its transport accepts. */
  static final int MAX_RECEIVE_BYTES = 1 << 20;

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  private final RecordingMetrics events = new RecordingMetrics();
  private final GrpcTransports transports = new GrpcTransports();
  private final Path serverRoot;
  private final int port;
  private final GossipService service;

  NodeUnderTest(TestPeers peers, SignatureProvider provider) {
    Path tls = peers.node().tlsFolder();
    serverRoot = tls.resolve("ca.crt");
    port = TestPorts.next();
    KeyFiles keys = new KeyFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
    GrpcSettings grpc =
        GrpcSettings.defaults(
                new Listen.OwnServer("127.0.0.1", port), MutualTls.of(keys, List.of(serverRoot)))
            .withLimits(limits());

    CryptoSettings crypto = CryptoSettings.of(peers.node().mspFolder(), "Org1MSP");
    Module node =
        new ServiceModule("localhost:" + port)
            .externalEndpoint("127.0.0.1:" + port)
            .settings(settings())
            .metrics(events);
    GrpcComm comm = new GrpcComm(grpc, transports);
    Module adapters =
        binder -> {
          binder.bind(TransportAdapter.class).toInstance(TransportAdapter.of(comm, comm::port));
          binder
              .bind(CryptoAdapter.class)
              .toInstance(BcCrypto.open(crypto, provider, Instant.now()).adapter());
        };
    service = Guice.createInjector(node, adapters).getInstance(GossipService.class);
  }

  /** Settings with which the node sends little and closes no connection to a silent peer. */
  private static NodeSettings settings() {
    NodeSettings defaults = NodeSettings.defaults();
    return new NodeSettings(
        defaults.connections().withHandshakeTimeout(HANDSHAKE_TIMEOUT),
        defaults
            .discovery()
            .with(discovery -> {
              discovery.aliveTimeInterval = Duration.ofMinutes(1);
              discovery.aliveExpirationTimeout = Duration.ofMinutes(10);
              discovery.reconnectInterval = Duration.ofMinutes(1);
              discovery.pullInterval = Duration.ofMinutes(1);
            }),
        defaults.push(),
        defaults.trust(),
        defaults.channels(),
        defaults.service(),
        defaults.features());
  }

  private static GrpcLimits limits() {
    GrpcLimits.Sizes defaults = GrpcLimits.Sizes.DEFAULTS;
    return new GrpcLimits(
        new GrpcLimits.Sizes(
            MAX_RECEIVE_BYTES, defaults.send(), defaults.first(), defaults.window()),
        GrpcLimits.Counts.DEFAULTS);
  }

  /** The PKI-ID of the node. */
  PkiId pkiId() {
    return service.selfMembershipInfo().pkiId();
  }

  /** Opens a stream with the TLS certificate of a peer. */
  RawStream streamOf(SigningPeer peer) {
    return RawStream.open(peer.member(), serverRoot, port);
  }

  /** Opens a stream, sends a valid handshake, and waits until the peer is connected. */
  RawStream connect(SigningPeer peer) {
    RawStream stream = streamOf(peer);
    stream.send(SigningPeer.bytes(peer.handshake()));
    awaitEvent(LinkOpened.class, opened -> opened.peer().equals(peer.self().pkiId()));
    return stream;
  }

  /** Opens a stream without a TLS certificate. */
  RawStream anonymousStream() {
    return RawStream.open(null, serverRoot, port);
  }

  void clearEvents() {
    events.clear();
  }

  /** Waits for a rejection with this reason. */
  Rejected awaitRejection(Rejection reason) {
    await("rejection " + reason)
        .atMost(TIMEOUT)
        .until(() -> rejections(reason).findAny().isPresent());
    return rejections(reason).findFirst().orElseThrow();
  }

  private Stream<Rejected> rejections(Rejection reason) {
    return events.events(Rejected.class).stream().filter(event -> event.reason() == reason);
  }

  <E extends GossipEvent> void awaitEvent(Class<E> kind, Predicate<E> wanted) {
    await(kind.getSimpleName())
        .atMost(TIMEOUT)
        .until(() -> events.events(kind).stream().anyMatch(wanted));
  }

  /** The reasons of all rejections so far. */
  List<Rejection> rejections() {
    return events.events(Rejected.class).stream().map(Rejected::reason).toList();
  }

  @Override
  public void close() {
    service.close();
    transports.close();
  }
}
