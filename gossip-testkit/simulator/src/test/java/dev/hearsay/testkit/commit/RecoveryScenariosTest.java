// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.scenario.LatencySummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Prints the delays and the traffic of each {@link RecoveryScenario}, and fails if a scenario gets
 * worse. The limits leave room for the variation between seeds, because almost any protocol change
 * alters the random numbers.
 */
@Tag("nightly")
class RecoveryScenariosTest {
  private static final int SEEDS = 10;
  private static final String LIMITS = "recovery-limits.csv";
  private static final String ROW = "%-34s %8s %8s %8s %8s %8s%n";
  private static final Map<RecoveryScenario, String> ROWS = new ConcurrentSkipListMap<>();

  /** Prints the table at the end, so that the nodes' log messages do not interrupt it. */
  @AfterAll
  static void printTable() {
    System.out.printf(
        Locale.ROOT, ROW, "Scenario", "Mean ms", "p50 ms", "p99 ms", "Max ms", "KB sent");
    ROWS.values().forEach(System.out::print);
  }

  @ParameterizedTest
  @EnumSource
  void delayAndTrafficStayWithinTheirLimits(RecoveryScenario scenario) throws IOException {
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
    ROWS.put(
        scenario,
        String.format(
            Locale.ROOT,
            ROW,
            scenario,
            meanMillis,
            summary.p50().toMillis(),
            summary.p99().toMillis(),
            summary.max().toMillis(),
            kilobytes));

    Limits limits = limitsOf(scenario);
    assertThat(meanMillis)
        .as("mean delay in %s", scenario)
        .isLessThanOrEqualTo(limits.meanMillis());
    assertThat(kilobytes).as("KB sent in %s", scenario).isLessThanOrEqualTo(limits.kilobytes());
  }

  private record Limits(long meanMillis, long kilobytes) {}

  private static Limits limitsOf(RecoveryScenario scenario) throws IOException {
    try (InputStream file = RecoveryScenariosTest.class.getResourceAsStream(LIMITS)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split(", "))
          .filter(cells -> cells[0].equals(scenario.name()))
          .map(cells -> new Limits(Long.parseLong(cells[1]), Long.parseLong(cells[2])))
          .findFirst()
          .orElseThrow(() -> new AssertionError("add " + scenario + " to " + LIMITS));
    }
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
