// SPDX-License-Identifier: Apache-2.0
package app;

import static app.TestNetwork.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.*;
import dev.hearsay.domain.config.*;
import dev.hearsay.domain.discovery.*;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.*;
import dev.hearsay.domain.message.*;
import dev.hearsay.domain.port.*;
import dev.hearsay.metrics.*;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on gRPC servers of their program, with own crypto and own metrics. */
class HostedNodesTest {
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Bytes KEY = Bytes.hex("01".repeat(32));
  private static final Bytes ORDERER_KEY = Bytes.hex("02".repeat(32));
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  @Test
  void theSecondNodeReceivesTheBlocksOfTheFirst(@TempDir Path folder) throws Exception {
    Events events = new Events();
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    PrometheusGossipMetrics prometheus = new PrometheusGossipMetrics();
    GossipMetrics micrometer = new MicrometerGossipMetrics(meters);
    Events counted = new Events();
    GossipMetrics counting =
        event -> {
          micrometer.on(event);
          counted.on(event);
        };
    GossipMetrics own = GossipMetrics.all(List.of(counting, prometheus));
    try (TestNetwork network = new TestNetwork(folder);
        HostServer first = start(network, 0, events);
        HostServer second = start(network, 1, own);
        MetricsEndpoint endpoint =
            MetricsEndpoint.start(prometheus, MetricsEndpointSettings.DEFAULT)) {
      ChannelConfig channel = channel(network);
      Await.result(first.gossip().joinChan(channel), PATIENCE);
      Await.result(second.gossip().joinChan(channel), PATIENCE);
      Await.result(second.gossip().updateLedgerHeight(1, CHANNEL), PATIENCE);
      Await.result(second.gossip().connect(new Seed.Bootstrap(first.address())), PATIENCE);
      events.await(GossipEvent.ChannelPeerOnline.class);

      Map<Long, Bytes> published = new TreeMap<>();
      Map<Long, Bytes> received = new TreeMap<>();
      try (Subscription<BlockNews> blocks = second.gossip().acceptBlocks(CHANNEL)) {
        for (long number = 1; number <= 3; number++) {
          Bytes block = SharedKeyCrypto.block(CHANNEL, number, ORDERER_KEY, "transactions");
          published.put(number, block);
          Await.result(first.gossip().gossip(message(number, block)), PATIENCE);
          Await.result(first.gossip().updateLedgerHeight(number + 1, CHANNEL), PATIENCE);
        }
        while (received.size() < published.size()) {
          switch (blocks.poll(PATIENCE).orElseThrow()) {
            case BlockDelivery block -> {
              received.put(block.number(), block.block());
              block.done();
            }
            default -> {
              // blocks that nobody will bring, such as block 0
            }
          }
        }
      }

      assertThat(received).isEqualTo(published);
      for (int i = 0; i < published.size(); i++) {
        counted.await(GossipEvent.BlockDelivered.class); // A listener has its own thread.
      }
      assertThat(
              meters.get("gossip.blocks.delivered").tag("channel", "mychannel").counter().count())
          .isEqualTo(3);
      assertThat(scrape(endpoint)).contains("gossip_blocks_delivered_total{channel=\"mychannel\"");
    }
  }

  private static HostServer start(TestNetwork network, int peer, GossipMetrics metrics)
      throws Exception {
    Instant end = Instant.now().plus(Duration.ofDays(1));
    PeerIdentity identity = SharedKeyCrypto.identity(ORG, KEY, "peer" + peer, end);
    return HostServer.start(
        network.peers.get(peer).tlsFolder(),
        new SharedKeyCrypto(identity, KEY, Set.of()),
        metrics,
        network.runtime,
        network.transports);
  }

  /** Nodes trust the TLS certificates that the channel names. */
  private static ChannelConfig channel(TestNetwork network) throws Exception {
    Bytes ca = Bytes.wrap(Files.readAllBytes(network.peers.get(0).tlsFolder().resolve("ca.crt")));
    return new ChannelConfig(
        CHANNEL,
        1,
        List.of(new ChannelConfig.Organization(ORG, KEY, List.of(), List.of(ca))),
        List.of(
            new ChannelConfig.Organization(
                new OrgId("OrdererMSP"), ORDERER_KEY, List.of(), List.of())));
  }

  private static GossipMessage message(long number, Bytes block) {
    Content.Payload payload = new Content.Payload(number, block, List.of());
    return new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, new Content.DataMessage(payload));
  }

  private static String scrape(MetricsEndpoint endpoint) throws Exception {
    URI address = URI.create("http://127.0.0.1:" + endpoint.port() + "/metrics");
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }
}
