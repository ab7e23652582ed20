// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that hide from Fabric peers work together with each other and with listed nodes. */
class HiddenNodesTest {
  private static final Duration SEVERAL_INTERVALS = Duration.ofSeconds(15);

  private final Simulation simulation = Networks.empty(1);
  private final SimulatedNode hidden = simulation.add("hidden", ORG1);
  private final SimulatedNode alsoHidden = simulation.add("also-hidden", ORG1);
  private final SimulatedNode internal = simulation.addInvisible("internal", ORG1);

  private SimulatedChannel join() {
    List<SimulatedNode> nodes = simulation.nodes();
    nodes.forEach(SimulatedNode::start);
    for (SimulatedNode node : List.of(hidden, alsoHidden, internal)) {
      node.command(new Command.ListInServiceDiscovery(false));
    }
    nodes.stream().skip(1).forEach(node -> simulation.bootstrap(node, hidden));
    SimulatedChannel channel = SimulatedChannel.join(simulation, nodes);
    await(channel::isFormed);
    simulation.run(SEVERAL_INTERVALS);
    return channel;
  }

  /** Adds a listed node that sets no flags in its StateInfo, and so looks like a Fabric peer. */
  private SimulatedNode addFabricLookalike() {
    SimulatedNode node = simulation.add("lookalike", ORG1);
    node.configure(Networks.pushing(PushSettings.defaults().withStrategy("fabric-push")));
    return node;
  }

  private void await(BooleanSupplier condition) {
    assertThat(simulation.runUntil(condition, Duration.ofMinutes(2))).isPresent();
  }

  private static ChannelView view(SimulatedNode node) {
    return node.view().channel(CHANNEL).orElseThrow();
  }

  private static boolean hides(SimulatedNode node) {
    return StateInfoFlag.HIDDEN.isSetIn(view(node).ownStateInfo().orElseThrow().message().nonce());
  }

  @Test
  void nodesHideWithOrWithoutAnExternalEndpoint() {
    simulation.add("listed", ORG1);

    join();

    assertThat(simulation.nodes())
        .filteredOn(HiddenNodesTest::hides)
        .containsExactlyInAnyOrder(hidden, alsoHidden, internal);
  }

  @Test
  void nodeHidesUntilTheApplicationListsIt() {
    join();

    hidden.command(new Command.ListInServiceDiscovery(true));

    await(() -> !hides(hidden));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hidden", "internal", "listed", "lookalike"})
  void blocksOfAnyKindOfNodeReachAllOthersEvenAfterAPartition(String name) {
    simulation.add("listed", ORG1);
    addFabricLookalike();
    SimulatedChannel channel = join();
    SimulatedNode publisher = simulation.node(name);
    assertThat(hides(alsoHidden)).isTrue();
    Networks.isolate(simulation, alsoHidden);

    for (long number = 1; number <= 30; number++) {
      channel.publish(publisher, number);
    }
    simulation.run(Duration.ofSeconds(2));
    assertThat(blocksAt(alsoHidden)).isEmpty();
    simulation.network().rejoinAll();

    await(() -> channel.haveAll(30, publisher));
  }

  @Test
  void peersTellADepartureFromHiding() {
    join();

    alsoHidden.command(new Command.LeaveChannel(CHANNEL));

    await(() -> view(hidden).peers().size() == 1 && view(internal).peers().size() == 1);
    assertThat(view(internal).peers().getFirst().member().pkiId()).isEqualTo(hidden.pkiId());
  }
}
