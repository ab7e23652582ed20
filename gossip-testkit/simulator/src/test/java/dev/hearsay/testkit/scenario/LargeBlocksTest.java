// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.scenario.ScenarioReport.UplinkUse;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default strategy spreads large blocks close to the physical limit. */
@Tag("slow")
class LargeBlocksTest {

  private static final int MEGABYTE = 1_000_000;

  private static ScenarioSettings network(int nodes, Blocks blocks) {
    return ScenarioSettings.of(1, 4)
        .withSize(new Size(nodes, 1, 0, 0))
        .withDuration(Duration.ofSeconds(1))
        .withLinks(new Links(Duration.ofMillis(1), Duration.ofMillis(5)).withUplink(20_000))
        .withBlocks(blocks);
  }

  private static ScenarioReport run(ScenarioSettings settings) {
    ScenarioReport report = new Scenario(settings, new ProtobufCodec()).run();
    assertThat(report.violations()).isEmpty();
    assertThat(report.blocks().propagations()).isNotEmpty().allMatch(Propagation::isComplete);
    return report;
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 16})
  void blockReachesEveryNodeWithinTwoTForAboutOneCopyPerNode(int nodes) {
    UplinkUse use = run(network(nodes, new Blocks(4, 2 * MEGABYTE, 1, 1))).uplink().orElseThrow();

    assertThat(use.inT(use.lastNode().max())).isLessThanOrEqualTo(2);
    assertThat(use.copiesPerNode()).isLessThanOrEqualTo(1.15);
    assertThat(use.copiesOfBusiestNode()).isLessThanOrEqualTo(1.3);
  }

  @Test
  void streamAboveCapacityIsCarriedAtEightyPercentOfTheUplink() {
    ScenarioReport report = run(network(8, new Blocks(30, 2 * MEGABYTE).withLoad(150)));

    assertThat(report.uplink().orElseThrow().carried()).isGreaterThanOrEqualTo(0.8);
  }

  /** The publisher sends three copies of each block that is too small to be split. */
  @Test
  void streamOfSmallBlocksAboveCapacityIsCarriedAtCapacity() {
    ScenarioReport report = run(network(8, new Blocks(1_000, 40_000).withLoad(200)));

    assertThat(report.uplink().orElseThrow().carried()).isGreaterThanOrEqualTo(0.27);
  }

  @Test
  void streamOfHundredKilobyteBlocksAtFortyPercentIsCarriedInFull() {
    ScenarioReport report = run(network(8, new Blocks(100, 100_000).withLoad(40)));

    assertThat(report.uplink().orElseThrow().carried()).isGreaterThanOrEqualTo(0.39);
  }

  @Test
  @Tag("nightly")
  void streamAtFiftyPercentOfALongFastLinkIsCarriedWithoutRepairs() {
    Links links = new Links(Duration.ofMillis(30), Duration.ofMillis(50)).withUplink(1_000_000);
    ScenarioReport report =
        run(network(8, new Blocks(100, MEGABYTE, 1, 1).withLoad(50)).withLinks(links));

    assertThat(report.uplink().orElseThrow().carried()).isGreaterThanOrEqualTo(0.45);
    assertThat(report.uplink().orElseThrow().copiesPerNode()).isLessThan(1.03);
  }

  @Test
  @Tag("smoke")
  void lateNodeCatchesUpOnBlocksThatTakeLongerThanAnyTimeout() {
    ScenarioReport report =
        run(network(2, new Blocks(2, 10 * MEGABYTE)).withSize(new Size(2, 1, 0, 0, 1)));

    assertThat(report.members().healed()).isLessThan(Duration.ofSeconds(43));
  }

  @Test
  void partitionedNodeCatchesUpOnBlocksThatTakeLongerThanAnyTimeout() {
    run(
        network(2, new Blocks(2, 10 * MEGABYTE))
            .withFaults(new Faults(List.of(FaultKind.PARTITION), 1, true)));
  }
}
