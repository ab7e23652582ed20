// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScenarioTest {

  private static final ScenarioSettings SETTINGS =
      ScenarioSettings.of(7, 8).withDuration(Duration.ofMinutes(3));

  private static ScenarioReport run(ScenarioSettings settings) {
    return new Scenario(settings, new ProtobufCodec()).run();
  }

  @Test
  void allBlocksArriveWithoutFaults() {
    ScenarioReport report = run(SETTINGS);

    assertThat(report.violations()).isEmpty();
    assertThat(report.members().falseDeaths()).isZero();
    assertThat(report.blocks().latencies()).hasSize(50 * (8 - 2));
    assertThat(report.run().simulated()).isEqualTo(Duration.ofMinutes(3));
  }

  @Test
  void networkRecoversFromCrashesAndPartitions() {
    ScenarioReport report =
        run(
            SETTINGS
                .withDuration(Duration.ofMinutes(6))
                .withFaults(
                    new ScenarioSettings.Faults(List.of(FaultKind.CRASH, FaultKind.PARTITION), 4)));

    assertThat(report.violations()).isEmpty();
    assertThat(report.schedule().faults()).hasSize(4);
    assertThat(report.counts().faultsInjected())
        .containsOnlyKeys(FaultKind.CRASH, FaultKind.PARTITION);
  }

  @Test
  void invisibleNodesAndASecondChannelLeakNothing() {
    ScenarioReport report = run(SETTINGS.withSize(new ScenarioSettings.Size(8, 2, 1, 2)));

    assertThat(report.violations()).isEmpty();
  }

  @Test
  void secondChannelHasPeersBeforeItsFirstBlock() {
    List<Integer> eligiblePeers = new ArrayList<>();
    StrategyProvider observed =
        new StrategyProvider() {
          @Override
          public String name() {
            return "observed";
          }

          @Override
          public DisseminationStrategy create(PushingNode node) {
            return new Observed(new FabricPush(3, node.settings().emitter()), eligiblePeers);
          }
        };

    run(
        SETTINGS
            .withSize(new ScenarioSettings.Size(8, 1, 0, 3))
            .withDuration(Duration.ofSeconds(20))
            .withNodes(new ScenarioSettings.Nodes(observed, 1, false)));

    assertThat(eligiblePeers).containsOnly(2, 7);
  }

  private record Observed(FabricPush push, List<Integer> eligiblePeers)
      implements DisseminationStrategy {
    @Override
    public EmitterSettings batching() {
      return push.batching();
    }

    @Override
    public List<PeerMessage> selectTargets(
        List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
      eligiblePeers.add(eligible.size());
      return push.selectTargets(blocks, eligible, randomness);
    }
  }

  /** There are more members than the tight bounds are made for. */
  @Test
  void oneOrganizationWithTightBoundsToleratesMalformedMessages() {
    ScenarioReport report =
        run(
            SETTINGS
                .withSize(new ScenarioSettings.Size(16, 1, 0, 0))
                .withDuration(Duration.ofMinutes(5))
                .withNodes(new ScenarioSettings.Nodes(FabricPush.NAME, 1, true))
                .withFaults(new ScenarioSettings.Faults(List.of(FaultKind.NONSENSE), 3)));

    assertThat(report.violations()).isEmpty();
    assertThat(report.counts().faultsInjected()).containsOnlyKeys(FaultKind.NONSENSE);
  }

  /** Alive messages of an organization of two have few ways to the others. */
  @Test
  void membersOfManySmallOrganizationsStayAlive() {
    ScenarioReport report = run(SETTINGS.withSize(new ScenarioSettings.Size(24, 12, 0, 0)));

    assertThat(report.violations()).isEmpty();
    assertThat(report.members().falseDeaths()).isZero();
    assertThat(report.members().formed()).isLessThan(Duration.ofMinutes(1));
  }

  @Test
  void readingViewsChangesNothing() {
    assertThat(traceWith(SimulatedNode::view)).isEqualTo(traceWith(SimulatedNode::isRunning));
  }

  private static String traceWith(Consumer<SimulatedNode> look) {
    Scenario scenario = new Scenario(SETTINGS, new ProtobufCodec());
    Simulation network = scenario.simulation();
    for (int second = 1; second < 60; second++) {
      network.plan(
          Duration.ofSeconds(second),
          () -> network.nodes().stream().filter(SimulatedNode::isRunning).forEach(look));
    }
    return scenario.run().run().traceHash();
  }

  @Test
  void equalSettingsGiveEqualRuns() {
    assertThat(run(SETTINGS).run()).isEqualTo(run(SETTINGS).run());
  }
}
