// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.simulate.ReportFormat.count;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.time;

import dev.hearsay.platform.Threads;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.RandomScenarios;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioTooShortException;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Simulates many seeds in parallel and prints a summary. There is one thread per processor, and
 * each seed runs on a single thread.
 */
final class SeedSweep {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
  private static final double NANOS = 1e9;

  private final SimulateOptions options;
  private final ScenarioSettings settings;
  private final boolean varied;
  private final SeedSelection.Range range;
  private final RunOutput output;
  private final SweepResult result = new SweepResult();
  private final long begin = System.nanoTime();
  private long lastProgressNanos = begin;

  /** Prepares the runs for a range of seeds. */
  SeedSweep(SimulateOptions options, SeedSelection.Range range, RunOutput output) {
    this.options = options;
    this.settings = options.scenario();
    this.varied = options.areVaried();
    this.range = range;
    this.output = output;
  }

  /** Runs all seeds and returns whether they all succeeded. */
  boolean run() throws InterruptedException {
    String seeds = "seeds %s to %s".formatted(range.first(), range.last());
    output.print(
        varied
            ? List.of(
                seeds
                    + ", each with its own small network and faults of any kind"
                    + (options.largeBlocks ? " and large blocks" : "")
                    + (options.commit ? " and commits" : ""))
            : SettingsText.lines(settings, seeds));
    int processors = Runtime.getRuntime().availableProcessors();
    ExecutorService pool = Threads.pool("simulation", processors);
    try {
      runAll(new ExecutorCompletionService<>(pool), 2L * processors);
    } finally {
      pool.shutdownNow();
    }
    double wallSeconds = seconds();
    Collection<FaultKind> asked =
        varied ? ScenarioSettings.faultKinds(options.commit) : settings.faults().kinds();
    output.print(result.summary(asked, wallSeconds));
    options.json().writeJson(result.toJson(asked, wallSeconds), output.out());
    return result.failures() == 0;
  }

  private void runAll(CompletionService<ScenarioReport> runs, long maxSubmitted)
      throws InterruptedException {
    IdentityHashMap<Future<ScenarioReport>, ScenarioSettings> submitted = new IdentityHashMap<>();
    long next = range.first();
    while (result.seeds() < range.count()) {
      while (next <= range.last() && submitted.size() < maxSubmitted) {
        ScenarioSettings scenario = scenario(next++);
        submitted.put(
            runs.submit(() -> new Scenario(scenario, new ProtobufCodec()).run()), scenario);
      }
      Future<ScenarioReport> run = runs.take();
      add(Objects.requireNonNull(submitted.remove(run)), run);
    }
  }

  private ScenarioSettings scenario(long seed) {
    if (!varied) {
      return settings.withSeed(seed);
    }
    if (options.commit) {
      return options.largeBlocks
          ? RandomScenarios.withLargeCommits(seed)
          : RandomScenarios.withCommits(seed);
    }
    return options.largeBlocks ? RandomScenarios.withLargeBlocks(seed) : RandomScenarios.of(seed);
  }

  private void add(ScenarioSettings scenario, Future<ScenarioReport> run)
      throws InterruptedException {
    try {
      output.print(result.add(run.get()));
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case ScenarioTooShortException mistake -> throw mistake;
        case RuntimeException bug -> output.print(result.addCrash(scenario, bug));
        case null, default -> throw new IllegalStateException("a run ended without an outcome", e);
      }
    }
    if (System.nanoTime() - lastProgressNanos > PROGRESS_INTERVAL.toNanos()) {
      lastProgressNanos = System.nanoTime();
      output.print(List.of(progress()));
    }
  }

  private String progress() {
    double perSecond = result.seeds() / seconds();
    long left = (long) ((range.count() - result.seeds()) / perSecond);
    return "%s of %s seeds, %s failed; about %s left"
        .formatted(
            count(result.seeds()),
            count(range.count()),
            count(result.failures()),
            time(Duration.ofSeconds(left)));
  }

  private double seconds() {
    return (System.nanoTime() - begin) / NANOS;
  }
}
