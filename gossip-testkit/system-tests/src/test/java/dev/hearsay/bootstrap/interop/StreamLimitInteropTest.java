// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.OrdererCluster.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.testkit.contracts.OrdererRecorder.Ended;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;

/** An orderer with as many block streams as Fabric v3.1.6 allows. Earlier releases allow more. */
class StreamLimitInteropTest {
  private static final int DEFAULT_LIMIT = 100;
  private static final String SETTING = "General.Limits.Concurrency.DeliverService";

  private final OrdererRecorder recorder = new OrdererRecorder();

  @AutoClose private final GrpcTransports transports = new GrpcTransports(2);

  @FabricTest
  void doctorReportsTheLimitExactlyWhileTheOrdererRefusesBlockStreams() throws IOException {
    FabricPrograms programs = FabricPrograms.find().orElseThrow();
    Path folder = NetworkPerClass.emptyFolder(getClass().getSimpleName());
    try (OrdererCluster cluster = new OrdererCluster(programs, folder, Consensus.RAFT, 1, 1)) {
      cluster.writeGenesis(
          Map.of("ORG1_ANCHOR", TestPorts.next(), "ORG2_ANCHOR", TestPorts.next()));
      cluster.start();
      cluster.order(100);
      Orderer orderer =
          ConfigBlocks.orderingService(cluster.genesis()).orElseThrow().orderers().getFirst();
      SigningPeer peer = cluster.peer(2);
      try (GrpcOrdererClient client =
          OrdererCluster.client(peer, peer.crypto()::sign, InstantSource.system(), transports)) {
        client.start(recorder);
        for (int stream = 0; stream < DEFAULT_LIMIT; stream++) {
          client.deliver(stream, orderer, DeliverRequest.from(CHANNEL, 1, Content.BLOCKS));
          client.request(stream, 1);
          assertThat(recorder.awaitBlocks(stream, 1)).hasSize(1);
        }

        if (hasLimit(cluster.orderers().getFirst())) {
          client.deliver(DEFAULT_LIMIT, orderer, DeliverRequest.from(CHANNEL, 1, Content.BLOCKS));
          Ended refusal = recorder.awaitEnd(DEFAULT_LIMIT);
          assertThat(refusal.cause()).isEqualTo(DeliveryEnd.SERVICE_UNAVAILABLE);
          assertThat(refusal.detail()).contains("limit on streams");
          assertThat(examine(cluster)).contains("orderers-refuse", SETTING);
          client.cancel(0);
        }

        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(() ->
                assertThat(examine(cluster))
                    .contains(orderer.endpoint().text())
                    .doesNotContain("orderers-"));
      }
    }
  }

  /** An orderer logs its settings when it starts. */
  private static boolean hasLimit(FabricOrderer orderer) throws IOException {
    return Files.readString(orderer.folder().resolve("orderer.log")).contains(SETTING);
  }

  private static String examine(OrdererCluster cluster) {
    try (HearsayPeer node =
        HearsayPeer.in(
            cluster.members(1),
            cluster.genesisFile(),
            cluster.peer(1).member(),
            Role.STATIC_LEADER,
            List.of())) {
      String channel = CHANNEL + "=" + cluster.genesisFile();
      return Cli.run("doctor", "--config", node.configuration().toString(), "--channel", channel)
          .text();
    }
  }
}
