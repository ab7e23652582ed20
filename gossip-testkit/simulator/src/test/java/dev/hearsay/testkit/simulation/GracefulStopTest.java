// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.testkit.condition.Blackhole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that stops gives its messages a limited time to leave over its 80 Mbit/s uplink. */
@org.junit.jupiter.api.Tag("slow")
class GracefulStopTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Simulation simulation = Networks.empty(4);
  private final List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 3);
  private final SimulatedChannel channel =
      SimulatedChannel.form(simulation, nodes, Duration.ofSeconds(30));
  private final SimulatedNode publisher = nodes.getFirst();
  private final SimulatedNode peer = nodes.getLast();

  GracefulStopTest() {
    simulation.limitUplink(publisher, 10_000_000);
    simulation.run(Duration.ofSeconds(20));
  }

  /**
   * Stops the publisher, ends its process as soon as it has stopped, and returns how long that
   * took.
   */
  private Duration stop() {
    publisher.command(new Command.Stop(TIMEOUT));
    Duration taken =
        simulation.runUntil(() -> publisher.view().stopped(), TIMEOUT.plusSeconds(1)).orElseThrow();
    publisher.kill();
    simulation.run(Duration.ofSeconds(1));
    return taken;
  }

  private void publishThreeBlocks(int size) {
    for (long number = 1; number <= 3; number++) {
      publisher.command(new Command.Gossip(channel.block(number, size)));
    }
  }

  private void assertBlocksArrived() {
    assertThat(nodes.subList(1, 3))
        .allSatisfy(node -> assertThat(blocksAt(node)).containsExactlyInAnyOrder(1L, 2L, 3L));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 20_000, 1_000_000})
  void blocksArriveAlthoughTheNodeStopsRightAfterThem(int size) {
    publishThreeBlocks(size);

    assertThat(stop()).isLessThan(TIMEOUT.dividedBy(2));
    assertBlocksArrived();
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000_000})
  void blocksArriveAlthoughTheNodeLeavesTheChannelFirst(int size) {
    publishThreeBlocks(size);
    publisher.command(new Command.LeaveChannel(CHANNEL));

    stop();

    assertBlocksArrived();
  }

  @Test
  void frozenPeerDelaysLeavingOnlyUntilTheTimeout() {
    peer.pause();
    publishThreeBlocks(1_000_000);

    long ticket = publisher.command(new Command.LeaveChannel(CHANNEL));

    assertThat(
            simulation.runUntil(
                () -> publisher.replies().to(ticket).isPresent(), TIMEOUT.plusMillis(100)))
        .isPresent();
  }

  @Test
  void blocksThatWaitForAConfigurationArrive() {
    publisher.command(new Command.JoinChannel(channel.config(2)));
    publishThreeBlocks(100);

    stop();

    assertBlocksArrived();
  }

  @Test
  @org.junit.jupiter.api.Tag("smoke")
  void nodeStopsOnlyWhenItsLinksHaveEnded() {
    List<Input> inputs = new ArrayList<>();
    simulation.listen(
        new SimulationListener() {
          @Override
          public void stepped(SimulatedNode node, Input input) {
            if (node.equals(publisher)) {
              inputs.add(input);
            }
          }
        });
    publishThreeBlocks(100);

    stop();

    assertThat(inputs).filteredOn(Input.LinkDown.class::isInstance).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void frozenPeerDelaysTheStopOnlyUntilTheTimeout() {
    peer.pause();
    publishThreeBlocks(1_000_000);

    assertThat(stop()).isBetween(TIMEOUT, TIMEOUT.plusMillis(50));
  }

  @Test
  void killedPeerDoesNotDelayTheStop() {
    peer.kill();
    publishThreeBlocks(100);

    assertThat(stop()).isLessThan(TIMEOUT.dividedBy(4));
  }

  @Test
  void idleNodeDoesNotWaitForAnUnreachablePeer() {
    publishThreeBlocks(100);
    simulation.run(Duration.ofSeconds(3));
    Networks.isolate(simulation, peer);

    assertThat(stop()).isLessThan(Duration.ofMillis(20));
  }

  @Test
  void leaderWaitsOnlyBrieflyForAnUnreachablePeer() {
    simulation.network().impose(publisher.name(), peer.name(), new Blackhole(), () -> {});
    simulation.network().cut(publisher.name(), peer.name());
    simulation.run(Duration.ofMillis(100));
    Content declaration =
        new Content.LeadershipMessage(publisher.pkiId(), new PeerTime(1, 1), true);
    publisher.command(
        new Command.Gossip(
            simulation.unsigned(new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, declaration))));

    assertThat(stop()).isBetween(Duration.ofMillis(100), Duration.ofMillis(150));
  }
}
