// SPDX-License-Identifier: Apache-2.0
package app;

import dev.hearsay.application.node.*;
import dev.hearsay.application.service.*;
import dev.hearsay.crypto.*;
import dev.hearsay.crypto.block.*;
import dev.hearsay.crypto.generate.*;
import dev.hearsay.crypto.msp.*;
import dev.hearsay.crypto.signature.*;
import dev.hearsay.domain.config.*;
import dev.hearsay.domain.discovery.*;
import dev.hearsay.domain.id.*;
import dev.hearsay.domain.message.*;
import dev.hearsay.domain.port.*;
import dev.hearsay.grpc.*;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.*;
import java.io.IOException;
import java.net.*;
import java.nio.file.*;
import java.time.*;
import java.util.*;

/** The keys of two peers and an orderer, their channel, and what all nodes of a test share. */
final class TestNetwork implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);
  static final SignatureProvider SIGNATURES = SignatureProvider.select(ProviderPreference.AUTO);

  final NodeRuntime runtime = new NodeRuntime();
  final GrpcTransports transports = new GrpcTransports();
  final List<GeneratedNetwork.Member> peers;
  final ChannelConfig channel;
  private final BlockMaker orderer;

  /** Generates everything in an empty folder. */
  TestNetwork(Path folder) throws Exception {
    GeneratedNetwork keys =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder,
                    List.of(OrganizationPlan.of("Org1MSP", 2)),
                    List.of(new OrganizationPlan("OrdererMSP", "orderer", 1)),
                    KeyAlgorithm.P256,
                    List.of("localhost")));
    GeneratedNetwork.Organization org = keys.peerOrganizations().getFirst();
    GeneratedNetwork.Organization orderers = keys.ordererOrganizations().getFirst();
    GeneratedNetwork.Member node = orderers.nodes().getFirst();
    Bytes genesis =
        GenesisBlocks.write(
            new NewChannel(
                ChannelId.of("mychannel"),
                ChannelLevel.V3_0,
                List.of(ChannelOrganizations.read(org.mspFolder(), "Org1MSP", List.of())),
                List.of(
                    new NewChannel.Ordering(
                        ChannelOrganizations.read(orderers.mspFolder(), "OrdererMSP", List.of()),
                        List.of(
                            new NewChannel.Orderer(
                                Endpoint.parse("localhost:7050"),
                                Bytes.wrap(
                                    Files.readAllBytes(
                                        node.tlsFolder().resolve("server.crt")))))))),
            Instant.now(),
            Bytes.utf8("a nonce of the channel"));
    BlockHeadline first = BlockHeadline.of(genesis).orElseThrow();
    peers = org.nodes();
    channel = ConfigBlocks.read(genesis).orElseThrow();
    orderer =
        new BlockMaker(
                channel.channel(),
                SigningIdentity.open(node.mspFolder(), "OrdererMSP", SIGNATURES, Instant.now()),
                new Random())
            .after(first.number(), first.hash(), first.lastConfiguration());
  }

  /** The next block, as a message for the channel. */
  GossipMessage nextBlock() {
    MadeBlock made = orderer.next(1_000);
    return new GossipMessage(
        0,
        channel.channel(),
        Tag.CHAN_AND_ORG,
        new Content.DataMessage(new Content.Payload(made.number(), made.serialized(), List.of())));
  }

  /** A port of the loopback interface that nobody uses. */
  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** What a node is made of. */
  record Parts(NodeSettings settings, SelfDescription self, NodePorts ports) {}

  /** Makes a node that serves at a free port and has Fabric's crypto. */
  Parts parts(GeneratedNetwork.Member peer, GossipMetrics metrics) throws Exception {
    int port = freePort();
    Path tls = peer.tlsFolder();
    GrpcComm comm =
        new GrpcComm(
            new GrpcSettings(
                new Listen.OwnServer("127.0.0.1", port),
                new TransportSecurity.MutualTls(
                    new TransportSecurity.KeyFiles(
                        tls.resolve("server.crt"), tls.resolve("server.key")),
                    new TransportSecurity.KeyFiles(
                        tls.resolve("server.crt"), tls.resolve("server.key")),
                    List.of(tls.resolve("ca.crt")),
                    new TransportSecurity.ClientAuth.Required(List.of()),
                    List.of(TransportSecurity.TlsVersion.V1_3)),
                GrpcTimeouts.DEFAULTS,
                GrpcKeepalive.DEFAULTS,
                GrpcLimits.DEFAULTS),
            transports);
    BcCrypto crypto =
        BcCrypto.open(CryptoSettings.of(peer.mspFolder(), "Org1MSP"), SIGNATURES, Instant.now());
    return new Parts(
        NodeSettings.defaults().faster(5),
        new SelfDescription(
            Endpoint.NONE,
            Endpoint.of("127.0.0.1", port),
            Bytes.utf8(peer.name()),
            crypto.service().self()),
        new NodePorts(
            comm,
            new ProtobufCodec(),
            crypto.service(),
            crypto.advisor(),
            crypto.channels(),
            comm,
            metrics));
  }

  /** Starts a node that knows another one, if there is one. */
  GossipService start(GeneratedNetwork.Member peer, GossipMetrics metrics, GossipService... others)
      throws Exception {
    Parts parts = parts(peer, metrics);
    GossipService node = RunningNode.start(parts.settings(), parts.self(), parts.ports(), runtime);
    for (GossipService other : others) {
      node.connect(new Seed.Bootstrap(other.view().self().internalEndpoint()));
    }
    return node;
  }

  @Override
  public void close() {
    runtime.close();
    transports.close();
  }
}
