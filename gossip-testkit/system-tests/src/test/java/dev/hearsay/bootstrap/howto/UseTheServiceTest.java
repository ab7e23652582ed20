// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.util.Modules;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleChannel;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.ledger.DiskStore;
import dev.hearsay.metrics.MetricsEndpoint;
import dev.hearsay.metrics.MetricsEndpointSettings;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.socket.TcpTransport;
import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The swaps in {@code docs/howto/use-the-service.md}. {@code docs/examples/gossip-service} is its
 * main program.
 */
@Timeout(300)
class UseTheServiceTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static ExampleNetwork network;

  @BeforeAll
  static void generateKeys(@TempDir Path directory) {
    network = new ExampleNetwork(directory, 2);
  }

  private static GossipModule module(int peer, int port) {
    return new GossipModule("Org1MSP", network.peer("Org1MSP", peer), "localhost:" + port);
  }

  private static GossipService start(GossipModule module, Module... overrides) {
    module.settings(NodeSettings.defaults().faster(20));
    return Guice.createInjector(Modules.override(module).with(overrides))
        .getInstance(GossipService.class);
  }

  @Test
  void nodesWithWrappedCryptoAndAnotherTransportExchangeABlockWithoutWarnings() throws Exception {
    List<Integer> ports = TestPorts.take(2);
    Module counting = binder -> binder.bind(MessageCryptoService.class).to(CountingCrypto.class);
    Module tcp = GossipModule.transport(new TcpTransport());

    try (LogCapture log = new LogCapture("hearsay.node");
        var a = start(module(0, ports.get(0)), counting, tcp);
        var b =
            start(module(1, ports.get(1)).bootstrap("localhost:" + ports.get(0)), counting, tcp);
        var blocks = b.accept(MessageFilter.blocksOf(CHANNEL))) {
      for (GossipService node : List.of(a, b)) {
        node.joinChan(network.channel(CHANNEL));
        node.updateLedgerHeight(1, CHANNEL);
      }
      a.gossipBlock(CHANNEL, 1, network.orderer(CHANNEL).next("hello").serialized());

      assertThat(blocks.poll(TIMEOUT)).isPresent();
      assertThat(CountingCrypto.SIGNATURES).hasPositiveValue();
      assertThat(log.lines().toString()).doesNotContain("wrap", "port:", "adapter");
    }
  }

  @Test
  void writerContinuesAfterARestartAndKeepsItsRevocation(@TempDir Path data) throws Exception {
    ExampleChannel channel = network.genesis(CHANNEL);
    List<Long> consumed = new CopyOnWriteArrayList<>();
    for (int run = 1; run <= 2; run++) {
      try (var store = DiskStore.open(data);
          var node =
              new GossipModule("Org1MSP", network.peer("Org1MSP", 0), "localhost:0").start()) {
        ChannelLog log = node.follow(channel.config(), store, (number, _) -> consumed.add(number));
        BlockMaker orderer = channel.orderer();
        store.read(log.height() - 1).ifPresent(orderer::after);

        if (run == 1) {
          log.publish(log.height(), orderer.configuring(channel.revoke("Org1MSP", 1)).serialized());
        }
        log.publish(log.height(), orderer.next("entry").serialized());
        log.awaitConsumed(log.height() - 1, TIMEOUT);
        assertThat(node.view().channel(CHANNEL).orElseThrow().config().sequence()).isOne();
      }
    }
    assertThat(consumed).containsExactly(1L, 2L, 3L);
  }

  @Test
  void injectedListenerSeesAPeerComeAndGo() {
    Module listener =
        binder ->
            Multibinder.newSetBinder(binder, GossipMetrics.class).addBinding().to(MemberLog.class);

    try (LogCapture log = new LogCapture("members");
        var a = start(module(0, 0), listener)) {
      try (var b =
          start(module(1, 0).bootstrap(a.selfMembershipInfo().externalEndpoint().text()))) {
        await().atMost(TIMEOUT).until(() -> log.contains("live peers: 1", 1));
      }
      await().atMost(TIMEOUT).until(() -> log.contains("live peers: 0", 1));
    }
  }

  @Test
  void wrapperCountsTheSignaturesOfWhicheverAdapterIsBound() {
    AtomicLong signatures = new AtomicLong();
    GossipModule module = module(0, 0);
    module.wrap(
        MessageCryptoService.class,
        adapter ->
            new ForwardingCryptoService(adapter) {
              @Override
              public Bytes sign(Bytes message) {
                signatures.incrementAndGet();
                return super.sign(message);
              }
            });

    try (var _ = start(module)) {
      await().until(() -> signatures.get() > 0);
    }
  }

  @Test
  void metricsAreServedOverHttp() throws Exception {
    Module module = module(0, 0);
    Injector injector = Guice.createInjector(module);
    var prometheus = injector.getInstance(PrometheusGossipMetrics.class);
    var endpoint = MetricsEndpoint.start(prometheus, new MetricsEndpointSettings("127.0.0.1", 0));

    try (var node = injector.getInstance(GossipService.class);
        endpoint;
        var scrape =
            URI.create("http://127.0.0.1:" + endpoint.port() + "/metrics").toURL().openStream()) {
      assertThat(scrape).asString(StandardCharsets.UTF_8).contains("gossip_comm_messages_sent");
    }
  }

  @Test
  void serverOfTheApplicationReceivesALargeBlock() throws Exception {
    int port = TestPorts.next();
    GossipModule module = module(0, port).settings(NodeSettings.defaults().faster(20));
    Path tls = network.peer("Org1MSP", 0).resolve("tls");
    var credentials =
        TlsServerCredentials.newBuilder()
            .keyManager(tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
            .trustManager(tls.resolve("ca.crt").toFile())
            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE);
    var builder = Grpc.newServerBuilderForPort(port, credentials.build());
    builder.maxInboundMessageSize(100 << 20);
    Injector injector = Guice.createInjector(module.server(builder));
    Server server = builder.build().start();

    try (var hosted = injector.getInstance(GossipService.class);
        var peer = start(module(1, 0));
        var messages =
            hosted.acceptPassThrough(
                MessageFilter.<IncomingMessage>everything().saying(Content.DataMessage.class))) {
      Bytes large = Bytes.wrap(new byte[5 << 20]);
      peer.send(
          GossipMessage.of(new Content.DataMessage(new Content.Payload(1, large, List.of()))),
          hosted.selfMembershipInfo().address());

      assertThat(messages.poll(TIMEOUT)).isPresent();
    } finally {
      server.shutdown().awaitTermination(1, TimeUnit.SECONDS);
      server.shutdownNow();
    }
  }
}
