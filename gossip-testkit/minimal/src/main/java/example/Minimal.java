// SPDX-License-Identifier: Apache-2.0
package example;

import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.wire.ProtobufCodec;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Starts two gossip nodes and passes a block from one to the other. {@code newNode} corresponds to
 * Fabric's {@code gossip.New}, and {@code run} uses the nodes as a Fabric peer uses {@code
 * gossipSvc}.
 */
public final class Minimal {
  private static final String HOST = "127.0.0.1";
  private static final String ORG = "Org1MSP";
  private static final String ORDERER_ORG = "OrdererMSP";
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final SignatureProvider SIGNATURES =
      SignatureProvider.select(ProviderPreference.AUTO);

  private Minimal() {}

  private static GossipService newNode(
      Member keys, GossipMetrics metrics, GrpcTransports network, NodeRuntime runtime) {
    return Guice.createInjector(new GossipModule(keys, metrics, network, runtime))
        .getInstance(GossipService.class);
  }

  /**
   * Binds the ports to adapters. The service has defaults for its timers, worker threads, random
   * numbers and compression.
   */
  private record GossipModule(
      Member keys, GossipMetrics metrics, GrpcTransports network, NodeRuntime runtime)
      implements Module {

    @Override
    public void configure(Binder binder) {
      binder.bind(Comm.class).to(GrpcComm.class);
      binder.bind(TlsTrust.class).to(GrpcComm.class);
      binder.bind(MessageCodec.class).toInstance(new ProtobufCodec());
      binder.bind(GossipMetrics.class).toInstance(metrics);

      var msp = BcCrypto.open(CryptoSettings.of(keys.mspFolder(), ORG), SIGNATURES, Instant.now());
      binder.bind(MessageCryptoService.class).toInstance(msp.service());
      binder.bind(SecurityAdvisor.class).toInstance(msp.advisor());
      binder.bind(ChannelConfigurations.class).toInstance(msp.channels());
    }

    @Provides
    @Singleton
    GrpcComm grpc() {
      Path tls = keys.tlsFolder();
      var own = new KeyFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
      var security = MutualTls.of(own, List.of(tls.resolve("ca.crt")));
      return new GrpcComm(GrpcSettings.defaults(new Listen.OwnServer(HOST, 0), security), network);
    }

    @Provides
    SelfDescription self(GrpcComm grpc, MessageCryptoService crypto) {
      Endpoint endpoint = Endpoint.of(HOST, grpc.bind());
      return new SelfDescription(endpoint, endpoint, Bytes.EMPTY, crypto.self());
    }

    /** The service sees only ports. It does not know which adapters implement them. */
    @Provides
    @Singleton
    GossipService node(
        SelfDescription self,
        Comm comm,
        MessageCodec codec,
        MessageCryptoService crypto,
        SecurityAdvisor advisor,
        ChannelConfigurations channels,
        TlsTrust tls,
        GossipMetrics events) {
      var ports = new NodePorts(comm, codec, crypto, advisor, channels, tls, events);
      return RunningNode.start(NodeSettings.defaults(), self, ports, runtime);
    }
  }

  /** Runs the example. The only argument is an empty directory for keys and certificates. */
  public static void main(String[] args) throws InterruptedException, TimeoutException {
    run(Path.of(args[0]), System.out::println);
  }

  static void run(Path directory, Consumer<String> out)
      throws InterruptedException, TimeoutException {
    GeneratedNetwork keys = generateKeys(directory);
    Organization org = keys.peerOrganizations().getFirst();
    Organization orderers = keys.ordererOrganizations().getFirst();
    var channel =
        new ChannelConfig(CHANNEL, /* sequence= */ 1, List.of(read(org)), List.of(read(orderers)));
    var metrics = new PrometheusGossipMetrics();

    try (var runtime = new NodeRuntime();
        var network = new GrpcTransports();
        var a = newNode(org.nodes().get(0), event -> {}, network, runtime);
        var b = newNode(org.nodes().get(1), metrics, network, runtime);
        var blocks = b.accept(MessageFilter.blocksOf(CHANNEL))) {
      Await.result(a.joinChan(channel), TIMEOUT);
      Await.result(b.joinChan(channel), TIMEOUT);
      Endpoint endpointOfA = a.selfMembershipInfo().externalEndpoint();
      Await.result(b.connect(new Seed.Bootstrap(endpointOfA)), TIMEOUT);

      // The tag limits the push to the organization's peers in the channel. Other organizations in
      // the channel can fetch the block by state transfer. If the nodes have not met yet, b pulls
      // the block afterward.
      var block = new DataMessage(nextBlock(orderers.nodes().getFirst()));
      var message = new GossipMessage(/* nonce= */ 0, CHANNEL, Tag.CHAN_AND_ORG, block);
      Await.result(a.gossip(message), TIMEOUT);

      var received = (DataMessage) blocks.poll(TIMEOUT).orElseThrow().content();
      out.accept("b received block " + received.payload().number());
      b.peers().forEach(peer -> out.accept("b knows " + peer.externalEndpoint()));
      String scrape =
          PrometheusTextFormatWriter.create().toDebugString(metrics.registry().scrape());
      scrape.lines().filter(line -> line.startsWith("gossip_comm_messages_")).forEach(out);
    }
  }

  // In a real network, the keys come from a CA, and the channel and its blocks from an orderer.

  private static GeneratedNetwork generateKeys(Path directory) {
    var peers = List.of(OrganizationPlan.of(ORG, 2));
    var orderers = List.of(OrganizationPlan.of(ORDERER_ORG, 1));
    return new CryptoGenerator(Clock.systemUTC())
        .generate(new GeneratorSettings(directory, peers, orderers, KeyAlgorithm.P256, List.of()));
  }

  private static ChannelConfig.Organization read(Organization org) {
    return ChannelOrganizations.read(org.mspFolder(), org.plan().mspId(), List.of());
  }

  private static Payload nextBlock(Member orderer) {
    var signer = SigningIdentity.open(orderer.mspFolder(), ORDERER_ORG, SIGNATURES, Instant.now());
    MadeBlock block = new BlockMaker(CHANNEL, signer, new Random()).next("hello");
    return new Payload(block.number(), block.serialized(), List.of());
  }
}
