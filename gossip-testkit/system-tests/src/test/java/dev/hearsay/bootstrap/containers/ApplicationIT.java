// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.LedgerBlock;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayImage;
import dev.hearsay.testkit.containers.HearsayNetwork;
import dev.hearsay.testkit.containers.MemberSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;

/** Applications that take part in a network of containers, as the manual shows them. */
@WithEngine
@Timeout(900)
@SuppressWarnings("try")
@Tag("slow")
@Testcontainers
final class ApplicationIT {
  @Container
  static HearsayNetwork network =
      new HearsayNetwork().withOrganization("Org1MSP", 3).withOrganization("Org2MSP", 3);

  final List<LedgerBlock> blocks = new CopyOnWriteArrayList<>();

  @Test
  void everyBlockAlthoughANodeDies() {
    try (var app =
        network.newMember("Org1MSP").channel(network.getGenesisBlock(), blocks::add).start()) {
      network.node("peer0.org1").kill();
      network.publish("{\"asset\":7}");
      await().atMost(Duration.ofMinutes(2)).until(() -> got("{\"asset\":7}"));
    }
  }

  boolean got(String text) {
    return blocks.stream().anyMatch(block -> block.payloads().contains(Bytes.utf8(text)));
  }

  @AfterEach
  void recover() {
    network.recover();
  }

  private EmbeddedNode application() {
    return network.newMember("Org1MSP").channel(network.getGenesisBlock(), blocks::add).start();
  }

  private void awaitBlock(String text) {
    await().atMost(Duration.ofMinutes(2)).until(() -> got(text));
  }

  @Test
  void isolatedApplicationCatchesUp() {
    try (EmbeddedNode app = application()) {
      network.publish("before");
      awaitBlock("before");

      network.isolate(app.endpoint());
      network.publish("meanwhile");
      network.awaitBlocks();
      assertThat(got("meanwhile")).isFalse();
      network.heal();

      awaitBlock("meanwhile");
    }
  }

  @Test
  void partitionedApplicationReceivesABlockThatTheOtherSideLacks() throws IOException {
    try (EmbeddedNode app = application()) {
      network.publish("united");
      awaitBlock("united");
      network.awaitBlocks();
      HearsayContainer near = network.node("peer1.org1");
      List<HearsayContainer> far =
          network.nodes().stream()
              .filter(node -> !node.getNodeName().equals("peer1.org1"))
              .toList();
      long height = near.height("mychannel");

      network.partition(far, app.endpoint(), "peer1.org1");
      network.awaitMembership();
      network.publish("near side", List.of(near));
      awaitBlock("near side");

      for (HearsayContainer node : far) {
        assertThat(node.height("mychannel")).isEqualTo(height);
      }
    }
  }

  @Test
  void blocksReachASlowApplicationLater() {
    try (EmbeddedNode app = application()) {
      network.publish("fast");
      awaitBlock("fast");
      network.awaitMembership();

      network.slow(Duration.ofMillis(400), 0, app.endpoint());
      long start = System.nanoTime();
      network.publish("slow");
      awaitBlock("slow");

      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(400));
    }
  }

  /** With the ninth one, the names begin again. */
  @Test
  void manyApplicationsJoinOneAfterTheOther() {
    network.publish("for all");
    String first;
    try (EmbeddedNode app = application()) {
      first = app.endpoint();
      awaitBlock("for all");
    }
    for (int i = 0; i < 7; i++) {
      network.newMemberSettings("Org1MSP");
    }
    blocks.clear();

    try (EmbeddedNode app = application()) {
      assertThat(app.endpoint()).isEqualTo(first);
      awaitBlock("for all");
    }
  }

  @Test
  void lateNodeGetsAllBlocks() {
    network.publish(5);
    HearsayContainer late = network.newNode("Org2MSP");
    late.start();
    network.awaitBlocks();
    assertThat(late.blocks()).contains(1L, 2L, 3L, 4L, 5L);

    late.stop();
    assertThat(network.nodes()).hasSize(6);
  }

  /** The files and variables are those of Fabric's image, which our node knows. */
  @Test
  void applicationInAContainerFindsItsWay() throws IOException {
    String image = HearsayImage.local();
    String[] command = {
      "node",
      "--config=/etc/hearsay/core.yaml",
      "--channel=mychannel=/etc/hyperledger/fabric/mychannel.block",
      "--tail"
    };
    network.publish(1);
    network.awaitBlocks();
    long number = network.node("peer0.org1").height("mychannel") - 1;

    try (var app = network.newMember("Org2MSP", new GenericContainer<>(image))) {
      app.withCommand(command).start();
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> app.getLogs().contains("mychannel #" + number + " "));
      network.awaitMembership();
    }
  }

  /** The network knows nothing of this container but its address. */
  @Test
  void strangerInTheNetworkReachesTheNodes() {
    MemberSettings keys = network.newMemberSettings("Org2MSP");
    try (HearsayContainer stranger =
        new HearsayContainer(
            DockerImageName.parse(HearsayImage.local()),
            "Org2MSP",
            keys.getFolder().resolve("msp"),
            keys.getFolder().resolve("tls"))) {
      stranger
          .withNetwork(network.getNetwork())
          .withEnv("CORE_PEER_GOSSIP_ENDPOINT", keys.getEndpoint())
          .withEnv("CORE_PEER_GOSSIP_BOOTSTRAP", keys.getBootstrap().getFirst())
          .start();

      await().atMost(Duration.ofMinutes(2)).until(() -> stranger.members() > 0);
      network.awaitMembership();
    }
  }
}
