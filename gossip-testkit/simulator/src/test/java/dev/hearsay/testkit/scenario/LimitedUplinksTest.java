// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.routing.Flood;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.scenario.ScenarioReport.UplinkUse;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios on limited uplinks whose results can be calculated: whole blocks, and T = 100 ms. */
@Tag("slow")
class LimitedUplinksTest {

  private static final int BYTES = 250_000;
  private static final Duration LATENCY = Duration.ofMillis(1);
  private static final ScenarioSettings PAIR =
      ScenarioSettings.of(1, 4)
          .withSize(new Size(2, 1, 0, 0))
          .withDuration(Duration.ofSeconds(1))
          .withLinks(new Links(LATENCY, LATENCY).withUplink(20_000))
          .withBlocks(new Blocks(4, BYTES))
          .withNodes(new Nodes(Flood.NAME, 1, false));

  private static ScenarioReport run(ScenarioSettings settings) {
    return new Scenario(settings, new ProtobufCodec()).run();
  }

  private static UplinkUse use(ScenarioSettings settings) {
    return run(settings).uplink().orElseThrow();
  }

  @Test
  void oneCopyToOneNodeTakesOneT() {
    UplinkUse use = use(PAIR);

    assertThat(use.copyTime()).isEqualTo(Duration.ofMillis(100));
    assertThat(use.inT(use.lastNode().p50())).isBetween(1.0, 1.15);
    assertThat(use.copiesPerNode()).isBetween(1.0, 1.1);
    assertThat(use.copiesOfBusiestNode()).isBetween(1.0, 1.1);
  }

  @Test
  void publisherThatFloodsThreeNodesNeedsThreeT() {
    UplinkUse use = use(PAIR.withSize(new Size(4, 1, 0, 0)));

    assertThat(use.inT(use.lastNode().p50())).isBetween(3.0, 3.15);
    assertThat(use.copiesOfBusiestNode()).isBetween(3.0, 3.5);
  }

  @Test
  void warmUpBlocksAreNotCounted() {
    assertThat(use(PAIR.withBlocks(new Blocks(4, BYTES, 1, 2))).copiesPerNode())
        .isBetween(1.0, 1.1);
  }

  @Test
  void smallBlocksCountWithTheirOwnSize() {
    ScenarioReport report = run(PAIR.withBlocks(new Blocks(10, BYTES, 1, 0, 50, 0)));
    UplinkUse use = report.uplink().orElseThrow();

    assertThat(report.blocks().latencies()).anyMatch(latency -> latency.toMillis() < 20);
    assertThat(use.inT(use.lastNode().p50())).isBetween(1.0, 1.15);
    assertThat(use.copiesPerNode()).isBetween(1.0, 1.3);
  }

  @Test
  void streamBelowCapacityIsCarriedInFull() {
    UplinkUse use = use(PAIR.withBlocks(new Blocks(20, BYTES).withLoad(40)));

    assertThat(use.carried()).isBetween(0.40, 0.42);
  }

  @Test
  void publisherFallsBehindAStreamAboveCapacity() {
    ScenarioReport report =
        run(PAIR.withSize(new Size(4, 1, 0, 0)).withBlocks(new Blocks(400, 2_500).withLoad(1_000)));
    List<Propagation> blocks = report.blocks().propagations();

    assertThat(blocks).hasSize(400);
    assertThat(blocks.getLast().published().minus(blocks.getFirst().published()))
        .as("the last block was created after 40 ms")
        .isGreaterThan(Duration.ofMillis(400));
    assertThat(report.uplink().orElseThrow().carried())
        .as("the publisher sends about three copies")
        .isBetween(0.3, 0.36);
  }

  @Test
  void lateNodeStartsAfterTheLastBlockAndCatchesUp() {
    ScenarioReport report = run(PAIR.withSize(new Size(2, 1, 0, 0, 1)));
    List<Propagation> blocks = report.blocks().propagations();
    Propagation first = blocks.getFirst();

    assertThat(report.violations()).isEmpty();
    assertThat(blocks).hasSize(4).allMatch(Propagation::isComplete);
    assertThat(first.published().plus(first.arrivals().getFirst()))
        .isGreaterThan(blocks.getLast().published());
  }

  @Test
  void lateNodeLearnsOfACaChangeThatItMissed() {
    ScenarioReport report =
        run(
            PAIR.withSize(new Size(4, 2, 0, 0, 1))
                .withBlocks(new Blocks(2, 1_000).withLoad(1))
                .withFaults(new Faults(List.of(FaultKind.CA_CHANGE), 1)));

    assertThat(report.violations()).isEmpty();
  }

  @Test
  void unlimitedUplinksAreNotMeasured() {
    assertThat(run(PAIR.withLinks(new Links(LATENCY, LATENCY))).uplink()).isEmpty();
  }
}
