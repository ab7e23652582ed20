// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.lab.demo.DemoResult.Cost;
import dev.hearsay.testkit.lab.load.DeliveryReport;
import dev.hearsay.testkit.lab.load.LatencyPercentiles;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DemoResultTest {
  private static final Cost COST = new Cost(30, Map.of(), 1 << 20, null);

  private static final LatencyPercentiles NONE = LatencyPercentiles.of(new TreeMap<>());

  private static DemoResult result(@Nullable Long membershipMillis, Cost cost) {
    return new DemoResult(6, 2, "grpc", membershipMillis, deliveries(80, 0), true, cost);
  }

  private static DeliveryReport deliveries(long count, long duplicates) {
    return new DeliveryReport(
        20, 80, count, duplicates, 2, new DeliveryReport.Latencies(NONE, NONE, NONE, NONE));
  }

  @Test
  void goalIsMetIfEveryNodeReceivesEveryBlockExactlyOnce() {
    long formed = 1L;
    assertThat(new DemoResult(6, 2, "grpc", formed, deliveries(80, 0), true, COST).goalMet())
        .isTrue();
    assertThat(new DemoResult(6, 2, "grpc", formed, deliveries(79, 0), true, COST).goalMet())
        .isFalse();
    assertThat(new DemoResult(6, 2, "grpc", formed, deliveries(80, 1), true, COST).goalMet())
        .isFalse();
    assertThat(new DemoResult(6, 2, "grpc", formed, deliveries(80, 0), false, COST).goalMet())
        .isFalse();
  }

  @Test
  void jsonFieldsHaveAFixedOrder() {
    DemoResult result = result(812L, COST);

    assertThat(result.toJson().keySet())
        .containsExactly(
            "nodes",
            "orgs",
            "transport",
            "converged",
            "membershipMillis",
            "blocksPublished",
            "deliveries",
            "expectedDeliveries",
            "duplicateDeliveries",
            "pulledDeliveries",
            "latencyMillis",
            "pushLatencyMillis",
            "rejections",
            "dials",
            "rssPeakBytes");
    assertThat(result.toJson())
        .containsEntry("converged", true)
        .containsEntry("membershipMillis", 812L)
        .containsEntry("dials", 30L);
    assertThat(result.goalMet()).isTrue();
  }

  @Test
  void goalIsMissedIfTheNetworkDoesNotForm() {
    DemoResult result = result(null, COST);

    assertThat(result.goalMet()).isFalse();
    assertThat(result.toJson())
        .containsEntry("converged", false)
        .containsEntry("membershipMillis", null);
  }

  @Test
  void idleCostIsWrittenIfMeasured() {
    Cost measured = new Cost(1, Map.of(), 0, 4.2);
    DemoResult result = result(1L, measured);

    assertThat(result.toJson()).containsEntry("idleCpuSecondsPerMinute", 4.2);
  }

  @Test
  void rejectionsAreWrittenInTheOrderOfTheirReasons() {
    Map<Rejection, Long> counts = Map.of(Rejection.LANE_FULL, 1L, Rejection.STALE_ALIVE, 3L);
    Cost rejecting = new Cost(1, counts, 0, null);

    assertThat(result(1L, rejecting).toJson())
        .hasEntrySatisfying(
            "rejections", value -> assertThat(value).hasToString("{STALE_ALIVE=3, LANE_FULL=1}"));
  }
}
