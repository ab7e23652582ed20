// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.RandomScenarios;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random scenarios violate no invariant, and together they have every kind of fault and every
 * reason of a rejection.
 *
 * <p>The system property {@code simulation.seeds} replaces the usual seeds by as many from 1 on. If
 * they are fewer than 200, not every fault and reason needs to occur.
 */
@Tag("slow")
class SeedsTest {

  /**
   * Few seeds that have everything together. If one lacks what it had, run 200 seeds, and take
   * those that their report names.
   */
  private static final LongStream SUFFICIENT =
      LongStream.of(
          3, 6, 12, 47, 49, 61, 66, 96, 109, 122, 133, 137, 142, 145, 152, 153, 160, 177, 189, 191);

  private static final List<Rejection> OF_PARTS =
      List.of(Rejection.BAD_PART, Rejection.INCOMPLETE_BLOCK, Rejection.PARTS_NOT_RELAYED);

  private static final int FEW = 12;
  private static final int MANY = 200;
  private static final int SEEDS = Integer.getInteger("simulation.seeds", 0);
  private static final Path REPORT = Path.of("target", "simulation-report.txt");

  @Test
  void noSeedViolatesAnInvariantAndTogetherTheyCoverEverything() throws Exception {
    Map<Long, SeedsReport> seeds =
        run(
            (SEEDS == 0 ? SUFFICIENT : LongStream.rangeClosed(1, SEEDS)).boxed().toList(),
            RandomScenarios::withSmallBlocks);
    SeedsReport report = new SeedsReport();
    seeds.values().forEach(report::add);
    String text = report.text() + "\nSufficient seeds: " + SeedsReport.sufficient(seeds) + "\n";

    System.out.println(text);
    write(text);
    assertThat(report.violations()).isEmpty();
    if (SEEDS == 0 || SEEDS >= MANY) {
      assertThat(report.missingFaults()).isEmpty();
      assertThat(report.missingRejections()).as("small blocks have no parts").isSubsetOf(OF_PARTS);
    }
  }

  @Test
  void noSeedWithLargeBlocksViolatesAnInvariant() throws Exception {
    List<Long> seeds = LongStream.rangeClosed(1, Math.max(SEEDS, FEW)).boxed().toList();
    SeedsReport report = new SeedsReport();

    run(seeds, RandomScenarios::withLargeBlocks).values().forEach(report::add);

    assertThat(report.violations()).isEmpty();
  }

  @Test
  void noSeedWithCommitsViolatesAnInvariant() throws Exception {
    List<Long> seeds = LongStream.rangeClosed(1, Math.max(SEEDS, FEW)).boxed().toList();
    SeedsReport report = new SeedsReport();

    run(seeds, RandomScenarios::withCommits).values().forEach(report::add);

    assertThat(report.violations()).isEmpty();
  }

  @Test
  void faultsInLargeBlocksCauseEveryRejectionOfParts() {
    SeedsReport report =
        run(
            ScenarioSettings.of(1, 5)
                .withSize(new Size(5, 1, 0, 0))
                .withDuration(Duration.ofMinutes(1))
                .withBlocks(new Blocks(200, 70_000))
                .withFaults(new Faults(List.of(FaultKind.DROP, FaultKind.CORRUPT), 6, false)));

    assertThat(report.violations()).isEmpty();
    assertThat(report.missingRejections()).doesNotContainAnyElementsOf(OF_PARTS);
  }

  private static Map<Long, SeedsReport> run(
      List<Long> seeds, LongFunction<ScenarioSettings> scenarios) throws Exception {
    Map<Long, Future<SeedsReport>> running = new TreeMap<>();
    Map<Long, SeedsReport> reports = new TreeMap<>();
    try (ExecutorService executor =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      seeds.forEach(seed -> running.put(seed, executor.submit(() -> run(scenarios.apply(seed)))));
      for (Map.Entry<Long, Future<SeedsReport>> scenario : running.entrySet()) {
        reports.put(scenario.getKey(), scenario.getValue().get());
      }
    }
    return reports;
  }

  private static SeedsReport run(ScenarioSettings settings) {
    return SeedsReport.of(new Scenario(settings, new ProtobufCodec()).run());
  }

  private static void write(String text) throws IOException {
    Files.createDirectories(REPORT.getParent());
    Files.writeString(REPORT, text);
  }
}
