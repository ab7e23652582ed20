// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.scenario.LatencySummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Prints the delays and the traffic of each {@link RecoveryScenario}, and fails if a scenario gets
 * worse. The limits leave room for the variation between seeds, because almost any protocol change
 * alters the random numbers.
 */
@Tag("nightly")
class RecoveryScenariosTest {
  private static final int SEEDS = 10;
  private static final String ROW = "%-34s %8s %8s %8s %8s %8s%n";

  @BeforeAll
  static void printHeader() {
    System.out.printf(
        Locale.ROOT, ROW, "Scenario", "Mean ms", "p50 ms", "p99 ms", "Max ms", "KB sent");
  }

  @ParameterizedTest
  @CsvFileSource(resources = "recovery-limits.csv")
  void delayAndTrafficStayWithinTheirLimits(
      RecoveryScenario scenario, long maxMeanMillis, long maxKilobytes) {
    List<Duration> delays = new ArrayList<>();
    long bytes = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      RecoveryRun run = scenario.run(seed);
      delays.addAll(run.delays());
      bytes += run.bytesSent();
    }
    long meanMillis = delays.stream().mapToLong(Duration::toMillis).sum() / delays.size();
    long kilobytes = bytes / SEEDS / 1_000;
    LatencySummary summary = LatencySummary.of(delays);
    System.out.printf(
        Locale.ROOT,
        ROW,
        scenario,
        meanMillis,
        summary.p50().toMillis(),
        summary.p99().toMillis(),
        summary.max().toMillis(),
        kilobytes);

    assertThat(meanMillis).as("mean delay in %s", scenario).isLessThanOrEqualTo(maxMeanMillis);
    assertThat(kilobytes).as("KB sent in %s", scenario).isLessThanOrEqualTo(maxKilobytes);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOSS", "LOSS_WAN"})
  void noSmallBlockTakesTenSecondsAtTwentyPercentLoss(RecoveryScenario scenario) {
    for (int seed = 1; seed <= 200; seed++) {
      assertThat(Collections.max(scenario.run(seed).delays()))
          .as("seed %s", seed)
          .isLessThan(Duration.ofSeconds(10));
    }
  }
}
