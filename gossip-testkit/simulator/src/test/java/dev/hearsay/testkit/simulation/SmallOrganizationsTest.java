// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Six organizations of two nodes share the work of publishing a new height early. */
final class SmallOrganizationsTest {

  private final List<OrgId> orgs =
      IntStream.range(0, 6).mapToObj(i -> new OrgId("O" + i + "rgMSP")).toList();
  private final Simulation simulation =
      new Simulation(SimulationSettings.of(1), new ProtobufCodec(), orgs);
  private final List<SimulatedNode> nodes =
      orgs.stream().flatMap(org -> Networks.organization(simulation, org, 2).stream()).toList();
  private final SimulatedChannel channel =
      SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
  private final Set<Content.StateInfo> published = new HashSet<>();

  @BeforeEach
  void settle() {
    commit(nodes, 1);
    simulation.run(Duration.ofSeconds(10));
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage message) {
            if (message.content() instanceof Content.StateInfo info) {
              published.add(info);
            }
          }
        });
  }

  private static void commit(List<SimulatedNode> at, long height) {
    at.forEach(node -> node.command(new Command.UpdateLedgerHeight(CHANNEL, height)));
  }

  @Test
  void nodePublishesAtMostTwiceAsOftenAsAFabricPeer() {
    for (long height = 2; height < 22; height++) {
      commit(nodes, height);
      simulation.run(Duration.ofSeconds(1));
    }

    assertThat(published).hasSizeLessThanOrEqualTo(nodes.size() * 20 / 2);
  }

  @Test
  void falseHeightsOfOtherOrganizationsSuppressNothing() {
    SimulatedNode honest = nodes.getFirst();
    for (long height = 2; height < 12; height++) {
      commit(nodes.subList(2, nodes.size()), 1_000 + height);
      commit(List.of(honest), height);
      simulation.run(Duration.ofSeconds(1));
    }

    assertThat(published).filteredOn(info -> info.pkiId().equals(honest.pkiId())).hasSize(10);
  }

  /** The leader is silent about the block, as if its push and its digest had been lost. */
  @Test
  void heightOfAnotherOrganizationMakesAFollowerPullItsLastBlock() {
    SimulatedNode leader = nodes.get(0);
    SimulatedNode follower = nodes.get(1);
    Runnable repair = leader.discardOutbound(envelope -> true);
    channel.publish(leader, 1);
    simulation.run(Duration.ofMillis(500));
    repair.run();
    assertThat(Networks.blocksAt(follower)).isEmpty();

    commit(nodes.subList(2, nodes.size()), 2);
    simulation.run(Duration.ofMillis(800));

    assertThat(Networks.blocksAt(follower)).containsExactly(1L);
  }
}
