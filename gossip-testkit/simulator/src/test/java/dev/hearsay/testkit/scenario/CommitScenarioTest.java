// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.testkit.commit.CommitEvent;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios in which the nodes run the commit use case. */
class CommitScenarioTest {

  private static final ScenarioSettings SMALL =
      ScenarioSettings.of(2, 4).withSize(new Size(4, 1, 0, 0)).withDuration(Duration.ofMinutes(4));

  /** If these seeds lose their coverage, {@code hearsay simulate} shows the events of others. */
  @Test
  @Tag("slow")
  void fiveSeedsCoverTheCommitPathAndViolateNoInvariant() {
    Set<CommitEvent> events = EnumSet.noneOf(CommitEvent.class);
    Set<FaultKind> faults = EnumSet.noneOf(FaultKind.class);
    for (long seed : new long[] {8, 19, 22, 33, 34}) {
      Scenario scenario = new Scenario(RandomScenarios.withCommits(seed), new ProtobufCodec());
      ScenarioReport report = scenario.run();
      assertThat(report.violations()).isEmpty();
      events.addAll(scenario.commitCounts().keySet());
      faults.addAll(report.counts().faultsInjected().keySet());
    }

    assertThat(events).isEqualTo(EnumSet.complementOf(EnumSet.of(CommitEvent.SKIPPED)));
    assertThat(faults).containsAll(FaultInjector.commitKinds());
  }

  @Test
  @Tag("slow")
  void sameSeedGivesTheSameRun() {
    ScenarioSettings settings =
        SMALL.withCommits(new Faults(List.of(FaultKind.CRASH_IN_COMMIT, FaultKind.FULL_DISK), 4));

    assertThat(new Scenario(settings, new ProtobufCodec()).run().run())
        .isEqualTo(new Scenario(settings, new ProtobufCodec()).run().run());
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
}
