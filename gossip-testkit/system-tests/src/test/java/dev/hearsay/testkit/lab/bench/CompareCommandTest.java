// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.testkit.lab.LabCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("nightly")
@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "needs Unix processes")
class CompareCommandTest {
  /**
   * Creates a file and runs until it is ended; the process that creates it is the one that runs.
   */
  private static final String ENDLESS = "(touch '%s'; exec tail -f '%<s')";

  @TempDir private Path folder;
  private final LabCommand compare =
      new LabCommand(
          "bench compare --blocks=10 --rate=1000 --transport=memory --runs=1 --nodes=3 --warmup=0");

  @Test
  void comparesStrategiesAndAnotherProgram() throws IOException {
    CommandResult run =
        compare.run(
            "--strategy",
            "fabric-push,flood",
            "--with",
            "echo starts; echo '{\"cpuSeconds\": 1e6, \"nodes\": 3}'",
            "--json",
            "-");

    List<Map<String, Object>> benchmarks = benchmarks(run);
    assertThat(benchmarks)
        .extracting(each -> each.get("name"))
        .containsExactly("fabric-push", "flood", "other");
    assertThat(runs(benchmarks.get(1)).getFirst())
        .containsEntry("strategy", "flood")
        .containsEntry("transport", "memory")
        .containsEntry("blocksPublished", 10);
    assertThat((Map<?, ?>) benchmarks.getLast().get("medians"))
        .isEqualTo(Map.of("cpuSeconds", 1e6, "nodes", 3.0));
    assertThat(run.err()).contains("run 1 of 1: flood").contains("cpuSeconds");
  }

  @Test
  void comparesTransports() throws IOException {
    var benchmarks = benchmarks(compare.run("--transport", "memory,tcp", "--json", "-"));

    assertThat(benchmarks).extracting(each -> each.get("name")).containsExactly("memory", "tcp");
    assertThat(runs(benchmarks.getLast()).getFirst()).containsEntry("transport", "tcp");
  }

  @Test
  void eachMistakeIsReportedBeforeAnythingRuns() {
    assertThat(compare.usageError()).contains("nothing to compare with").contains("--with");
    assertThat(compare.usageError("--strategy", "flood,rumour"))
        .contains("--strategy")
        .contains("rumour");
    assertThat(compare.usageError("--transport", "tcp,pigeon"))
        .contains("--transport")
        .contains("pigeon");
    assertThat(compare.usageError("--with", "true", "--runs", "0")).contains("--runs 0");
    assertThat(compare.usageError("--with", "true", "--nodes", "0")).contains("--nodes 0");
    assertThat(compare.usageError("--with", "true", "--warmup", "1h")).contains("--timeout 600 s");
    assertThat(compare.usageError("--with", "true", "--stopped-member"))
        .contains("--stopped-member");
    assertThat(compare.usageError("--with", "true", "--json", "absent/x"))
        .contains("--json absent/x");
  }

  @Test
  void programWithoutAResultIsReported() {
    assertThat(errorOf(2, "--with", "absent-program -x")).contains("absent-program -x: ");
    assertThat(errorOf(1, "--with", "echo no disk >&2; exit 3"))
        .contains("exit code 3")
        .contains("no disk");
    assertThat(errorOf(1, "--with", "echo 5")).contains("printed no JSON object");
    assertThat(errorOf(1, "--with", "echo '{5'")).contains("printed invalid JSON");
    assertThat(errorOf(1, "--with", "yes")).contains("printed too much output");
  }

  @Test
  void programThatDoesNotEndIsEnded() {
    Path started = folder.resolve("started");

    assertThat(errorOf(1, "--timeout", "1s", "--with", ENDLESS.formatted(started)))
        .contains("did not finish within 1 s");

    assertThat(processesThatName(started)).isEmpty();
  }

  @Test
  void interruptionEndsThePrograms() throws InterruptedException {
    Path started = folder.resolve("started");
    AtomicInteger exitCode = new AtomicInteger(-1);
    Thread command =
        Thread.ofPlatform()
            .start(() ->
                exitCode.set(
                    compare.run("--with", ENDLESS.formatted(started) + " | cat").exitCode()));
    await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(started));

    command.interrupt();
    command.join();

    assertThat(exitCode).hasValue(1);
    assertThat(processesThatName(started)).isEmpty();
  }

  private static List<String> processesThatName(Path file) {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains(file.toString()))
        .toList();
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> benchmarks(CommandResult run) throws IOException {
    return (List<Map<String, Object>>)
        JSON.std.mapFrom(run.expectSuccess()).getOrDefault("benchmarks", List.of());
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> runs(Map<String, Object> benchmark) {
    return (List<Map<String, Object>>) benchmark.getOrDefault("runs", List.of());
  }

  private String errorOf(int exitCode, String... options) {
    return LabCommand.error(exitCode, compare.run(options));
  }
}
