// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.Observation.Heartbeat;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RunTimelineTest {
  private static final Scenario SCENARIO =
      new Scenario(
          ScenarioSettings.of(1, 8)
              .withDuration(Duration.ofSeconds(20))
              .withBlocks(new Blocks(0, 0)),
          new ProtobufCodec());
  private static final PkiId AUTHOR = SCENARIO.simulation().nodes().getFirst().pkiId();
  private static final List<Observation> OBSERVATIONS = observations();

  private static List<Observation> observations() {
    RunTimeline timeline = new RunTimeline(SCENARIO.simulation());
    timeline.listen();
    return timeline.withFaults(SCENARIO.run());
  }

  @Test
  void heartbeatComesFromItsAuthorOrFromANodeThatHasIt() {
    Set<PkiId> reached = new HashSet<>();
    long number = 0;
    for (Observation observation : OBSERVATIONS) {
      if (observation.subject() instanceof Heartbeat(var author, long heartbeat, var from)) {
        assertThat(author).isEqualTo(AUTHOR);
        if (heartbeat > number) {
          assertThat(observation.node()).isEqualTo(AUTHOR);
          assertThat(from).isEqualTo(PkiId.NONE);
          reached.clear();
          number = heartbeat;
        } else {
          assertThat(reached).contains(from);
        }
        assertThat(reached.add(observation.node())).isTrue();
      }
    }

    assertThat(number).as("heartbeats in 20 seconds").isBetween(4L, 6L);
    assertThat(reached).hasSizeGreaterThan(4);
  }

  @Test
  void adversariesHaveTheirOwnNames() {
    Scenario attacked =
        new Scenario(
            ScenarioSettings.of(1, 4).withDuration(Duration.ofSeconds(5)), new ProtobufCodec());
    RunTimeline timeline = new RunTimeline(attacked.simulation());
    ScenarioReport report = attacked.run();
    ValidatedIdentity identity = attacked.simulation().nodes().getFirst().identity();
    attacked.simulation().addAdversary("adversary1", identity);

    assertThat(timeline.withFaults(report))
        .map(Observation::subject)
        .contains(new Observation.Adversary(identity.pkiId(), "adversary1", identity.org()));
  }

  @Test
  void routineRejectionsAreRecordedOnlyTheFirstTime() {
    assertThat(OBSERVATIONS)
        .map(Observation::subject)
        .filteredOn(Observation.Rejections.class::isInstance)
        .map(Observation.Rejections.class::cast)
        .filteredOn(group -> group.last().reason().isRoutine())
        .isNotEmpty()
        .allMatch(group -> group.count() == 1);
  }
}
