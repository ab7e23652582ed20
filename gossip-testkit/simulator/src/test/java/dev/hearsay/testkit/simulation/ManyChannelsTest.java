// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel costs only what is its own, however many other channels the node has. */
@Tag("slow")
class ManyChannelsTest {

  /** A node that starts among peers which are already in all channels. */
  private static final class Network implements SimulationListener {
    final Simulation simulation =
        Networks.empty(
            new SimulationSettings(
                1,
                Duration.ofMillis(1),
                Duration.ofMillis(5),
                /* longestOffload= */ Duration.ofMillis(4),
                NodeSettings.defaults()));
    final int channels;
    final List<SimulatedNode> peers;
    final SimulatedNode node;
    long checks;
    long messages;
    String lastRefusal = "";
    long dropped;

    Network(int channels, int peerCount) {
      this.channels = channels;
      simulation.keepNoHistory();
      peers = Networks.organization(simulation, Networks.ORG1, peerCount);
      peers.forEach(peer -> configure(peer, 1, Duration.ZERO));
      await(() -> peers.stream().allMatch(peer -> listed(peer) == channels * (peerCount - 1L)));
      node = simulation.add("node", Networks.ORG1);
      simulation.listen(this);
      node.start();
    }

    @Override
    public void emitted(SimulatedNode source, GossipEvent event) {
      if (source.equals(node)) {
        switch (event) {
          case GossipEvent.SignaturesChecked checked -> checks += checked.count();
          case GossipEvent.MessageSent sent -> messages++;
          case GossipEvent.Dropped drop -> dropped++;
          case GossipEvent.Rejected rejected when rejected.reason() == Rejection.CHANNEL_FULL ->
              lastRefusal = rejected.detail();
          default -> {}
        }
      }
    }

    void meet() {
      simulation.bootstrap(node, peers.getFirst());
      await(() -> node.view().alive().size() == peers.size());
      simulation.run(Duration.ofSeconds(2));
    }

    void configure(SimulatedNode target, long sequence, Duration pause) {
      for (int number = 0; number < channels; number++) {
        List<Organization> members = List.of(organization(Networks.ORG1));
        List<Organization> orderers = List.of(organization(new OrgId("OrdererMSP")));
        target.command(
            new Command.JoinChannel(new ChannelConfig(name(number), sequence, members, orderers)));
        simulation.run(pause);
      }
    }

    void await(BooleanSupplier condition) {
      for (int tenths = 0; tenths < 600 && !condition.getAsBoolean(); tenths++) {
        simulation.run(Duration.ofMillis(100));
      }
      assertThat(condition.getAsBoolean()).isTrue();
    }

    void awaitAllPeers() {
      await(() -> listed(node) == (long) channels * peers.size());
    }

    /** Returns the costs per channel of each phase in the node's life. */
    Map<String, Double> costs() {
      Map<String, Double> costs = new LinkedHashMap<>();
      meet();
      measure(
          "start",
          costs,
          () -> {
            configure(node, 1, Duration.ofMillis(20));
            awaitAllPeers();
          });
      measure("idle minute", costs, () -> simulation.run(Duration.ofMinutes(1)));
      measure(
          "update",
          costs,
          () -> {
            configure(node, 2, Duration.ofMillis(3));
            simulation.run(Duration.ofSeconds(4));
          });
      return costs;
    }

    private void measure(String name, Map<String, Double> costs, Runnable phase) {
      checks = 0;
      messages = 0;
      phase.run();
      costs.put(name + ", signature checks", (double) checks / channels);
      costs.put(name + ", messages", (double) messages / channels);
    }
  }

  @Test
  void costPerChannelDoesNotGrowWithTheNumberOfChannels() {
    Map<String, Double> few = new Network(4, 16).costs();
    Map<String, Double> many = new Network(40, 16).costs();

    few.forEach((name, cost) -> assertThat(many.get(name)).as(name).isBetween(1.0, 1.5 * cost));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 50, 95})
  void stateInfosThatDoNotFitAreNotVerifiedUntilThereIsRoom(int percent) {
    Network network = new Network(10, 5);
    List<Content.Chaincode> chaincodes = chaincodes(20);
    for (SimulatedNode peer : network.peers) {
      IntStream.range(0, 10)
          .forEach(n -> peer.command(new Command.UpdateChaincodes(name(n), chaincodes)));
    }
    network.meet();
    long weight = weightOfAStateInfo(network.peers.getFirst());
    limitStateInfos(network.node, weight * 50 * percent / 100);
    network.configure(network.node, 1, Duration.ZERO);
    network.simulation.run(Duration.ofMinutes(1));

    network.checks = 0;
    network.simulation.run(Duration.ofMinutes(1));

    assertThat(network.checks).as("only the heartbeats").isLessThan(5 * 15);
    assertThat(listed(network.node)).isBetween(50L * percent / 100 - 2, 49L);
    assertThat(network.lastRefusal).contains("increase the heap");
    limitStateInfos(network.node, Long.MAX_VALUE);
    network.awaitAllPeers();
  }

  @Test
  void largestUserGivesWayToAPeerThatComesLater() {
    Network network = new Network(10, 1);
    SimulatedNode greedy = network.peers.getFirst();
    IntStream.range(0, 10)
        .forEach(n -> greedy.command(new Command.UpdateChaincodes(name(n), chaincodes(50))));
    network.meet();
    limitStateInfos(network.node, 10 * weightOfAStateInfo(greedy) + 100);
    network.configure(network.node, 1, Duration.ZERO);
    network.awaitAllPeers();

    SimulatedNode modest = network.simulation.add("modest", Networks.ORG1);
    modest.start();
    network.simulation.bootstrap(modest, greedy);
    network.configure(modest, 1, Duration.ZERO);

    network.await(() ->
        IntStream.range(0, 10)
            .allMatch(n -> Networks.peersOf(network.node, name(n)).contains(modest.pkiId())));
  }

  /** All channels send at the same moment, so a lane of a fixed length drops the same ones. */
  @ParameterizedTest
  @ValueSource(ints = {300, 1_000})
  void everyChannelIsAnnouncedOverASlowLink(int channels) {
    Network network = new Network(channels, 1);
    SimulatedNode peer = network.peers.getFirst();
    network.configure(network.node, 1, Duration.ZERO);
    network.simulation.network().limitUplink(network.node.name(), 200_000);
    network.simulation.network().limitUplink(peer.name(), 200_000);
    network.simulation.network().setWindow(1_024);
    network.meet();

    network.awaitAllPeers();
    network.await(() -> listed(peer) == channels);
    assertThat(network.dropped).isZero();
  }

  private static long listed(SimulatedNode node) {
    return node.view().channels().stream().mapToLong(view -> view.peers().size()).sum();
  }

  private static long weightOfAStateInfo(SimulatedNode node) {
    return node.view().channels().getFirst().ownStateInfo().orElseThrow().weight();
  }

  private static void limitStateInfos(SimulatedNode node, long bytes) {
    node.command(new Command.LimitMemory(bytes, Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE));
  }

  private static List<Content.Chaincode> chaincodes(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> new Content.Chaincode("assets-" + number, "1", Bytes.EMPTY))
        .toList();
  }

  private static ChannelId name(int number) {
    return ChannelId.of("channel" + number);
  }

  private static Organization organization(OrgId org) {
    return new Organization(org, Bytes.EMPTY, List.of(), List.of());
  }
}
