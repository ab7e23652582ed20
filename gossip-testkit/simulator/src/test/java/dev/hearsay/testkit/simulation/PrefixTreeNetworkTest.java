// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who gets blocks along the prefix tree, when, and in how many copies: with healthy members, and
 * with some that are dead, slow, silent, new, or behave as Fabric's peers.
 */
class PrefixTreeNetworkTest extends PrefixTreeFixture {

  private static <T> List<T> without(List<T> all, List<T> some) {
    List<T> rest = new ArrayList<>(all);
    rest.removeAll(some);
    return rest;
  }

  // ---- one publisher

  @Test
  void everyNodeGetsOneCopyOfEachBlockAfterTwoOrThreeHops() {
    List<SimulatedNode> nodes = organization();

    publish(join(nodes), nodes.getFirst());

    assertThat(slowestDelivery(nodes)).isLessThan(PUSHED);
    assertThat(copies(nodes)).isEqualTo(NODES - 1);
    assertThat(pulled(nodes)).isZero();
    assertThat(rejected(nodes, Rejection.UNSOLICITED)).isEmpty();
  }

  // ---- several publishers

  @Test
  @Tag("slow")
  void ifAllPublishEachBlockEveryNodeGetsAsManyCopiesAsWithFabricsPush() {
    List<SimulatedNode> nodes = organization();
    SimulatedChannel channel = join(nodes);

    publish(channel, nodes.toArray(SimulatedNode[]::new));
    assertThat(copies(nodes)).isLessThanOrEqualTo(3.0 * NODES);
    publish(channel, nodes.getFirst());

    assertThat(copies(nodes)).as("one publisher again").isEqualTo(NODES - 1);
    assertThat(slowestDelivery(nodes)).isLessThan(PUSHED);
  }

  // ---- members with faults

  @Test
  @Tag("slow")
  void deadMembersThatNobodyHasNoticedDelayOthersByAQuestionOrTwo() {
    List<SimulatedNode> nodes = organization();
    SimulatedChannel channel = join(nodes);
    List<SimulatedNode> dead = nodes.subList(1, 3);
    dead.forEach(SimulatedNode::pause);

    publish(channel, nodes.getFirst());

    assertThat(slowestDelivery(without(nodes, dead))).isBetween(PUSHED, ASKED_FOR);
  }

  @Test
  @Tag("slow")
  void slowMemberDelaysOthersByAQuestionOrTwo() {
    List<SimulatedNode> nodes = organization();
    SimulatedChannel channel = join(nodes);
    SimulatedNode slow = nodes.get(1);
    slow.slowDown(Duration.ofMillis(20));

    publish(channel, nodes.getFirst());

    assertThat(slowestDelivery(without(nodes, List.of(slow)))).isBetween(PUSHED, ASKED_FOR);
  }

  @Test
  @Tag("slow")
  void membersThatHandNothingOnDelayOthersByAQuestionOrTwo() {
    List<SimulatedNode> nodes = organization();
    SimulatedChannel channel = join(nodes);
    nodes.subList(1, 7).forEach(silent -> silent.discardOutbound(this::isBlock));

    publish(channel, nodes.getFirst());

    assertThat(slowestDelivery(nodes)).isBetween(PUSHED, ASKED_FOR);
  }

  private boolean isBlock(Envelope envelope) {
    return simulation.decode(envelope).content() instanceof Content.DataMessage;
  }

  @Test
  @Tag("slow")
  void newMemberDelaysOthersByAQuestionAtMostAndSoonGetsBlocksByPush() {
    List<SimulatedNode> nodes = organization();
    SimulatedNode late = simulation.add("late", ORG1);
    SimulatedChannel channel = join(nodes);
    late.start();
    simulation.bootstrap(late, nodes.getFirst());
    channel.join(late, channel.config(1));

    publish(channel, nodes.getFirst());
    assertThat(slowestDelivery(nodes)).isLessThan(ASKED_FOR);
    simulation.run(Duration.ofSeconds(10));
    publish(channel, nodes.getFirst());

    assertThat(slowestDelivery(simulation.nodes())).isLessThan(PUSHED);
    assertThat(copies(simulation.nodes())).isEqualTo(NODES);
  }

  // ---- peers that behave as Fabric's

  /** Nodes with another strategy push to three random peers, and send the usual StateInfo. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  @Tag("slow")
  void peersOutsideOfTheTreeDelayNobodyInItAndGetNoMessageThatTheyDoNotKnow(int publisher) {
    List<SimulatedNode> outside = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      SimulatedNode node = simulation.add("org1-peer" + i, ORG1);
      if (i % 2 == 1) {
        node.configure(NodeSettings.defaults());
        outside.add(node);
      }
      node.start();
    }
    List<SimulatedNode> nodes = simulation.nodes();
    for (SimulatedNode node : nodes.subList(1, nodes.size())) {
      simulation.bootstrap(node, nodes.getFirst());
    }
    SimulatedChannel channel = join(nodes);

    publish(channel, nodes.get(publisher));
    simulation.run(Duration.ofSeconds(5));

    assertThat(slowestDelivery(without(nodes, outside))).isLessThan(ASKED_FOR);
    assertThat(channel.haveAll(BLOCKS, nodes.get(publisher))).isTrue();
    assertThat(copies(nodes)).isLessThan(3.0 * NODES);
    assertThat(rejected(nodes, Rejection.UNSOLICITED)).isEmpty();
  }
}
