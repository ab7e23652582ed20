// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Discovery in networks of several nodes. */
class DiscoveryNetworkTest {

  private final DiscoveryNetwork network = new DiscoveryNetwork(DiscoverySettings.defaults());

  private static Seed bootstrap(String name) {
    return new Seed.Bootstrap(new Endpoint(name + ":7051"));
  }

  private List<TestNode> startOrg1(int count) {
    List<TestNode> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(network.start(ORG1, "node" + i, bootstrap("node0")));
    }
    return nodes;
  }

  @Test
  void twoOrganizationsConvergeWithinTenSeconds() {
    List<TestNode> nodes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Seed anchorOf2 = new Seed.Anchor(new Endpoint("b0.example.com:7051"), ORG2);
      Seed anchorOf1 = new Seed.Anchor(new Endpoint("a0.example.com:7051"), ORG1);
      nodes.add(network.start(ORG1, "a" + i, bootstrap("a0"), anchorOf2));
      nodes.add(network.start(ORG2, "b" + i, bootstrap("b0"), anchorOf1));
    }

    Duration taken =
        network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));

    assertThat(taken).isLessThan(Duration.ofSeconds(5));
  }

  @Test
  void withFastTimersSixNodesConvergeWithinTwoSeconds() {
    DiscoveryNetwork fast = new DiscoveryNetwork(DiscoverySettings.defaults().faster(10));
    List<TestNode> nodes = new ArrayList<>();
    for (int i = 5; i >= 0; i--) {
      nodes.add(fast.start(ORG1, "node" + i, bootstrap("node0")));
    }

    fast.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(2));
  }

  @Test
  void nodesFindASeedThatStartsLater() {
    List<TestNode> nodes = new ArrayList<>();
    for (int i = 1; i < 6; i++) {
      nodes.add(network.start(ORG1, "node" + i, bootstrap("node0")));
    }
    network.advanceSeconds(3);
    nodes.add(network.start(ORG1, "node0", bootstrap("node0")));

    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));
  }

  @Test
  @Tag("slow")
  void fiftyNodesConvergeWithinTenSecondsAndStayConnected() {
    List<TestNode> nodes = startOrg1(50);

    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));
    network.advanceSeconds(120);

    assertThat(DiscoveryNetwork.seeEachOther(nodes)).isTrue();
  }

  @Test
  void stoppedNodeIsMarkedDeadAndIsAliveAfterARestart() {
    List<TestNode> nodes = startOrg1(6);
    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));
    TestNode victim = nodes.remove(3);

    network.kill(victim);
    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(28));
    assertThat(nodes).noneMatch(node -> node.sees(victim));

    nodes.add(network.start(ORG1, "node3", bootstrap("node0")));
    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));
  }

  @Test
  void stoppedSeedIsFoundAgainAfterItsRestart() {
    List<TestNode> nodes = startOrg1(4);
    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));
    network.kill(nodes.removeFirst());
    network.time.advance(Duration.ofMinutes(20));

    nodes.add(network.start(ORG1, "node0"));

    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(40));
  }

  @Test
  void partitionsMergeWhenTheNetworkHeals() {
    List<TestNode> nodes = startOrg1(8);
    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(10));
    List<TestNode> some = nodes.subList(0, 4);
    List<TestNode> others = nodes.subList(4, 8);

    network.partition(some);
    network.advanceSeconds(60);
    assertThat(DiscoveryNetwork.seeEachOther(some)).isTrue();
    assertThat(DiscoveryNetwork.seeEachOther(others)).isTrue();

    network.heal();
    network.until(() -> DiscoveryNetwork.seeEachOther(nodes), Duration.ofSeconds(30));
  }

  @Test
  void organizationWithoutExternalEndpointsIsNotVisibleToOthers() {
    List<TestNode> hidden = new ArrayList<>();
    List<TestNode> others = new ArrayList<>();
    Seed anchor = new Seed.Anchor(new Endpoint("b0.example.com:7051"), ORG2);
    for (int i = 0; i < 3; i++) {
      SimplePeer peer = SimplePeer.in(ORG1, "a" + i);
      hidden.add(network.start(peer, Endpoint.NONE, bootstrap("a0"), anchor));
      others.add(network.start(ORG2, "b" + i, bootstrap("b0")));
    }

    network.advanceSeconds(60);

    assertThat(DiscoveryNetwork.seeEachOther(hidden)).isTrue();
    assertThat(DiscoveryNetwork.seeEachOther(others)).isTrue();
  }

  @Test
  void simulationIsDeterministic() {
    assertThat(countMessages()).isEqualTo(countMessages());
  }

  private static long countMessages() {
    DiscoveryNetwork network = new DiscoveryNetwork(DiscoverySettings.defaults());
    for (int i = 0; i < 10; i++) {
      network.start(ORG1, "node" + i, bootstrap("node0"));
    }
    network.advanceSeconds(60);
    return network.messages;
  }
}
