// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.MembershipSnapshot.Standing;
import dev.hearsay.testkit.scenario.ScenarioReport.MembershipSample;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the report of a scenario contains. */
@Tag("slow")
class ScenarioReportTest {

  private static final ScenarioSettings SETTINGS =
      ScenarioSettings.of(7, 8)
          .withDuration(Duration.ofMinutes(3))
          .withBlocks(new ScenarioSettings.Blocks(10, 100));

  private static final ScenarioReport REPORT = run(SETTINGS);

  private static ScenarioReport run(ScenarioSettings settings) {
    return new Scenario(settings, new ProtobufCodec()).run();
  }

  private static ScenarioSettings lossy(int perMille) {
    return SETTINGS.withLinks(new Links(Duration.ofMillis(20), Duration.ofMillis(80), perMille));
  }

  @Test
  void timelineStartsEmptyAndEndsComplete() {
    List<MembershipSample> course = REPORT.members().timeline();

    assertThat(REPORT.members().hasFormed()).isTrue();
    assertThat(course.getFirst()).isEqualTo(new MembershipSample(Duration.ZERO, 0, 8 * 7));
    assertThat(course.getLast().known()).isEqualTo(8 * 7);
    assertThat(course).isSortedAccordingTo((one, other) -> one.at().compareTo(other.at()));
    assertThat(course).hasSizeLessThan(1_100);
  }

  @Test
  void crashedNodeIsNotExpectedInTheTimeline() {
    ScenarioReport report =
        run(
            SETTINGS
                .withDuration(Duration.ofMinutes(6))
                .withFaults(new Faults(List.of(FaultKind.CRASH), 1)));

    assertThat(report.members().timeline()).anyMatch(moment -> moment.entitled() == 7 * 6);
    assertThat(report.members().timeline().getLast())
        .matches(last -> last.known() == 8 * 7 && last.entitled() == 8 * 7);
  }

  @Test
  void propagationIsReportedForEachBlockAndOrganization() {
    List<Propagation> waves = REPORT.blocks().propagations();

    assertThat(waves).hasSize(2 * 10).allMatch(Propagation::isComplete);
    assertThat(waves).allMatch(wave -> wave.others() == 3);
    assertThat(waves.getFirst().arrivals()).isSorted();
  }

  @Test
  void furtherPublishersCountAsReachedAtOnce() {
    ScenarioReport report = run(SETTINGS.withBlocks(new ScenarioSettings.Blocks(10, 100, 4, 0)));

    assertThat(report.blocks().propagations()).hasSize(2 * 10).allMatch(Propagation::isComplete);
    assertThat(report.blocks().lastNode().max()).isZero();
  }

  @Test
  void blocksOfTheWarmupAreNotMeasured() {
    ScenarioReport report = run(SETTINGS.withBlocks(new ScenarioSettings.Blocks(10, 100, 1, 10)));

    assertThat(report.blocks().propagations()).hasSize(2 * 10);
    assertThat(report.blocks().latencies()).hasSize(2 * 10 * 3);
    assertThat(report.blocks().lastNode().max()).isZero();
    assertThat(report.blocks().copiesPerBlock()).isZero();
  }

  @Test
  void steadyFaultsLastFromTheFirstMeasuredBlockAndDoNotCountForTheLastNode() {
    ScenarioReport report =
        run(
            SETTINGS
                .withBlocks(new ScenarioSettings.Blocks(10, 100, 1, 5))
                .withFaults(new Faults(List.of(FaultKind.PAUSE), 2, true)));

    assertThat(report.schedule().faults())
        .hasSize(2)
        .allMatch(fault -> fault.begin().toMillis() == fault.length().toMillis())
        .allMatch(fault -> fault.strength() == Fault.FULL_STRENGTH)
        .noneMatch(fault -> fault.concerns("org1-peer0") || fault.concerns("org2-peer0"));
    assertThat(report.violations()).isEmpty();
    assertThat(report.blocks().latency().max()).isGreaterThan(Duration.ofSeconds(10));
    assertThat(report.blocks().lastNode().max()).isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void networkToleratesSomeLoss() {
    ScenarioReport report = run(lossy(50));

    assertThat(report.violations()).isEmpty();
    assertThat(report.counts().messagesLost()).isPositive();
    assertThat(report.blocks().propagations()).allMatch(Propagation::isComplete);
  }

  @Test
  void lossOfAllMessagesPreventsMembership() {
    ScenarioReport report = run(lossy(1_000));

    assertThat(report.members().hasFormed()).isFalse();
    assertThat(report.members().timeline()).allMatch(moment -> moment.known() == 0);
    assertThat(report.violations()).isNotEmpty();
    assertThat(report.settings().command()).contains("--loss 100%");
  }

  @Test
  void violationsHaveTheFaultsByTimeSinceTheStartOfTheNetwork() {
    ScenarioReport report =
        run(lossy(1_000).withFaults(new Faults(List.of(FaultKind.PAUSE), 1, true)));

    Fault drawn = report.schedule().faults().getFirst();
    assertThat(report.members().formed()).isPositive();
    assertThat(report.violations().getLast().run().schedule().faults())
        .extracting(Fault::begin)
        .containsExactly(drawn.begin().plus(report.members().formed()));
  }

  @Test
  void membershipSnapshotShowsWhatEachNodeKnows() {
    Scenario scenario = new Scenario(SETTINGS.withSize(new Size(8, 2, 1, 0)), new ProtobufCodec());
    assertThat(scenario.membershipSnapshot().rows().getFirst())
        .containsExactly(
            Standing.SELF,
            Standing.UNKNOWN,
            Standing.UNKNOWN,
            Standing.UNKNOWN,
            Standing.UNKNOWN,
            Standing.UNKNOWN,
            Standing.UNKNOWN,
            Standing.HIDDEN);

    scenario.run();

    MembershipSnapshot known = scenario.membershipSnapshot();
    assertThat(known.rows().getFirst())
        .doesNotContain(Standing.UNKNOWN, Standing.DEAD)
        .contains(Standing.LINKED)
        .endsWith(Standing.HIDDEN);
    assertThat(known.nodes()).allMatch(MembershipSnapshot.Node::running);
  }

  @Test
  void faultsWithoutTimeAreRejected() {
    ScenarioSettings tooShort =
        SETTINGS
            .withDuration(Duration.ofSeconds(30))
            .withFaults(new Faults(List.of(FaultKind.CRASH), 1));

    assertThatThrownBy(() -> run(tooShort))
        .isInstanceOf(ScenarioTooShortException.class)
        .hasMessageContaining("of 30 seconds are left for 1 faults, which need 20");
  }
}
