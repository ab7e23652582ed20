// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Failures in a network of two organizations with three nodes each. Each test begins with a
 * complete network.
 */
@WithEngine
@Timeout(900)
@Tag("slow")
final class NetworkFailureIT {
  private static HearsayNetwork network;

  @BeforeAll
  static void start() {
    network =
        HearsayNetwork.of(ImageUnderTest.name())
            .organization("Org1MSP", 3)
            .organization("Org2MSP", 3)
            .start();
  }

  @AfterAll
  static void stop() {
    if (network != null) {
      network.close();
    }
  }

  @BeforeEach
  void awaitCompleteNetwork() {
    network.awaitMembership();
    network.publish(1);
    network.awaitBlocks();
  }

  @Test
  void killedNodeIsDeadUntilItRestarts() {
    HearsayContainer node = network.node("peer1.org1");

    node.kill();
    network.awaitMembership();
    network.publish(3);
    node.restart();

    network.awaitMembership();
    network.awaitBlocks();
  }

  @Test
  void pausedNodeIsDeadUntilItResumes() {
    HearsayContainer node = network.node("peer2.org2");

    node.pause();
    network.awaitMembership();
    network.publish(3);
    node.resume();

    network.awaitMembership();
    network.awaitBlocks();
  }

  @Test
  void partitionedOrganizationsContinueAndReconnect() {
    network.partition(network.organization("Org1MSP"), network.organization("Org2MSP"));
    network.awaitMembership();
    network.publish(3);
    network.awaitBlocks();

    network.heal();

    network.awaitMembership();
  }

  @Test
  void partitionedOrganizationCatchesUpAfterItHeals() {
    HearsayContainer isolated = network.node("peer0.org1");
    List<HearsayContainer> rest =
        network.nodes().stream().filter(node -> !node.equals(isolated)).toList();
    network.partition(List.of(isolated), rest);
    network.awaitMembership();
    network.publish(3, List.of(isolated, network.node("peer0.org2")));
    network.publish(3, List.of(network.node("peer1.org1"), network.node("peer0.org2")));

    network.heal();

    network.awaitMembership();
    network.awaitBlocks();
  }

  /** Docker gives each container the lowest free address when it starts. */
  @Test
  void partitionHoldsAfterRestartedNodesSwapAddresses() {
    HearsayContainer isolated = network.node("peer1.org1");
    List<HearsayContainer> highestFirst =
        Stream.of(isolated, network.node("peer2.org1"))
            .sorted(Comparator.comparing(NetworkFailureIT::addressOf).reversed())
            .toList();
    try {
      network.isolate(isolated.getNodeName());
      highestFirst.forEach(HearsayContainer::kill);
      highestFirst.forEach(HearsayContainer::restart);

      network.awaitMembership();

      assertThat(isolated.ask("members")).doesNotContain("peer");
    } finally {
      network.heal();
    }
  }

  private static String addressOf(HearsayContainer node) {
    var networks = node.getContainerInfo().getNetworkSettings().getNetworks();
    return String.valueOf(networks.values().iterator().next().getIpAddress());
  }

  @Test
  void pausedNodeCanBeShutDownOrKilled() {
    HearsayContainer first = network.node("peer1.org2");
    HearsayContainer second = network.node("peer2.org2");
    first.pause();
    second.pause();

    first.shutDown();
    second.kill();

    assertThat(List.of(first, second)).noneMatch(HearsayContainer::isRunning);
    network.recover();
  }

  @Test
  void leaderIsOnTheLargerSideOfAPartition() {
    assertThat(network.leader("Org1MSP")).isEqualTo("peer0.org1");
    try {
      network.partition(List.of(network.node("peer0.org1")), "peer1.org1", "peer2.org1");
      assertThat(network.leader("Org1MSP")).isEqualTo("peer1.org1");

      network.isolate("peer0.org2", "peer1.org2", "peer2.org2");
      assertThatThrownBy(() -> network.leader("Org2MSP")).hasMessageContaining("has no leader");
    } finally {
      network.heal();
    }
  }

  @Test
  void blocksArriveOverASlowLinkWithPacketLoss() {
    network.slow(Duration.ofMillis(150), 0.05, network.node("peer2.org1"));

    network.publish(5);

    network.awaitBlocks();
    network.awaitMembership();
    network.heal();
  }

  @Test
  @Tag("nightly")
  void nodesCanRestartWhileBlocksArePublished() {
    try (BlockStream stream = new BlockStream(network)) {
      for (HearsayContainer node : network.nodes()) {
        stream.avoid(node);
        node.shutDown();
        assertThat(node.getCurrentContainerInfo().getState().getExitCodeLong())
            .as("exit code")
            .isZero();
        node.restart();
        network.awaitMembership();
      }
    }
    network.awaitBlocks();

    for (HearsayContainer node : network.nodes()) {
      List<Long> blocks = node.blocks();
      assertThat(blocks)
          .as("%s", node.getNetworkAliases())
          .hasSizeGreaterThan(network.nodes().size())
          .containsExactlyElementsOf(LongStream.rangeClosed(1, blocks.size()).boxed().toList());
    }
  }
}
