// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.testkit.commit.CommitEvent;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Scenarios in which the nodes run the commit use case. */
class CommitScenarioTest {

  private static final ScenarioSettings SMALL =
      ScenarioSettings.of(2, 4).withSize(new Size(4, 1, 0, 0)).withDuration(Duration.ofMinutes(4));

  /** If these seeds lose their coverage, {@code hearsay simulate} shows the events of others. */
  @Test
  void twoSeedsCoverTheCommitPathAndViolateNoInvariant() {
    Set<CommitEvent> events = EnumSet.noneOf(CommitEvent.class);
    Set<FaultKind> faults = EnumSet.noneOf(FaultKind.class);
    for (long seed : new long[] {4, 12}) {
      Scenario scenario = new Scenario(RandomScenarios.withCommits(seed), new ProtobufCodec());
      ScenarioReport report = scenario.run();
      assertThat(report.violations()).isEmpty();
      events.addAll(scenario.commitCounts().keySet());
      faults.addAll(report.counts().faultsInjected().keySet());
    }

    assertThat(events)
        .isEqualTo(EnumSet.complementOf(EnumSet.of(CommitEvent.SKIPPED, CommitEvent.ADOPTED)));
    assertThat(faults)
        .contains(
            FaultKind.CRASH_IN_COMMIT,
            FaultKind.NEWER_JOIN_BLOCK,
            FaultKind.FULL_DISK,
            FaultKind.LOST_DISK);
  }

  @Test
  void sameSeedGivesTheSameRun() {
    ScenarioSettings settings =
        SMALL.withCommits(new Faults(List.of(FaultKind.CRASH_IN_COMMIT, FaultKind.FULL_DISK), 4));

    assertThat(new Scenario(settings, new ProtobufCodec()).run().run())
        .isEqualTo(new Scenario(settings, new ProtobufCodec()).run().run());
  }

  /** In the chain of this seed, the late node can verify blocks that peers still have in memory. */
  @Test
  void gapIsAllowedIfTheNodeReportsThatNoPeerHasTheBlocks() {
    ScenarioSettings late =
        SMALL
            .withSeed(13)
            .withSize(new Size(4, 1, 0, 0, 1))
            .withDuration(Duration.ofMinutes(20))
            .withCommits(Faults.NONE);
    Scenario scenario = new Scenario(late, new ProtobufCodec());
    scenario.simulation().listen(new WithoutOldBlocks());

    assertThat(scenario.run().violations()).isEmpty();
    assertThat(scenario.commitCounts()).containsKey(CommitEvent.SKIPPED);
  }

  @Test
  void faultsMustFitTheMode() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SMALL.withFaults(new Faults(List.of(FaultKind.FULL_DISK), 1)))
        .withMessage("FULL_DISK without commits cannot be simulated");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SMALL.withCommits(Faults.any(1)))
        .withMessage("CA_CHANGE with commits cannot be simulated");
  }

  /** Nodes serve only the blocks in their memory, like peers that joined from a snapshot. */
  private static final class WithoutOldBlocks implements SimulationListener {
    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (event instanceof GossipEvent.ChannelConfigured configured) {
        node.serveBlocks(configured.channel(), _ -> Optional.empty());
      }
    }
  }
}
