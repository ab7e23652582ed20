// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.domain.block.BlockSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Timeout(300)
@Tag("slow")
class DisseminationCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @ValueSource(strings = {"fabric-push", "flood"})
  void writesAllJsonFields(String strategy) throws IOException {
    int exitCode =
        bench("--transport", "memory", "--strategy", strategy, "--idle", "100ms", "--json", "-");

    assertThat(exitCode).as(out + "\n" + err).isZero();
    Map<String, Object> result = JSON.std.mapFrom(lastLine());
    assertThat(result)
        .containsEntry("nodes", 4)
        .containsEntry("orgs", 2)
        .containsEntry("transport", "memory")
        .containsEntry("strategy", strategy)
        .containsEntry("blocksPublished", 10)
        .containsEntry("deliveries", 20)
        .containsEntry("expectedDeliveries", 20)
        .containsEntry("duplicateDeliveries", 0);
    assertThat(result)
        .containsKeys(
            "latencyMillis",
            "pushLatencyMillis",
            "lastNodeMillis",
            "lastNodePushOnlyMillis",
            "blocksPerSecond",
            "cpuSeconds",
            "wallSeconds",
            "blockCopiesSent",
            "bytesSent",
            "signatureVerifications",
            "dials",
            "heapPeakBytes",
            "heapAfterGcBytes",
            "rssPeakBytes",
            "idleCpuSecondsPerMinute",
            "rejections");
    assertThat((Double) result.get("linksPerNode")).isPositive();
  }

  @Test
  @Tag("smoke")
  void countsPushedCopies() throws IOException {
    bench("--transport", "memory", "--strategy", "flood", "--json", "-");

    assertThat((Integer) JSON.std.mapFrom(lastLine()).get("blockCopiesSent"))
        .isGreaterThanOrEqualTo(20);
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void othersGetAllBlocksBesideAStoppedMember() throws IOException {
    int exitCode = bench("--stopped-member", "--json", "-");

    assertThat(exitCode).as(out + "\n" + err).isZero();
    assertThat(JSON.std.mapFrom(lastLine()))
        .containsEntry("stoppedMember", true)
        .containsEntry("nodes", 4)
        .containsEntry("deliveries", 20)
        .containsEntry("expectedDeliveries", 20);
  }

  @Test
  void keptBlocksLimitsTheBlockStore() {
    DisseminationOptions options = new DisseminationOptions(new Lab());
    new CommandLine(options, new CommandFactory(new Lab())).parseArgs("--kept-blocks", "10");

    BlockSettings.Store store = options.plan().settings().channels().blocks().store();
    assertThat(store.maxBlockCount()).isEqualTo(10);
    assertThat(store.maxBytes()).isEqualTo(BlockSettings.defaults().store().maxBytes());
  }

  @Test
  void wrongOptionsAreReported() {
    assertThat(errorOf("--nodes", "0")).contains("--nodes 0");
    assertThat(errorOf("--nodes", "3")).contains("--orgs 2 does not divide --nodes 3");
    assertThat(errorOf("--blocks", "0")).contains("--blocks 0");
    assertThat(errorOf("--strategy", "rumour"))
        .contains("--strategy: 'rumour' is unknown")
        .contains("fabric-push")
        .contains("flood");
    assertThat(errorOf("--stopped-member", "--transport", "memory")).contains("--stopped-member");
    assertThat(errorOf("--kept-blocks", "-1")).contains("--kept-blocks -1");
    assertThat(errorOf("--warmup", "long")).contains("--warmup");
    assertThat(errorOf("--json", "absent/result.json")).contains("--json");
  }

  private String errorOf(String... args) {
    err.getBuffer().setLength(0);
    assertThat(bench(args)).isEqualTo(2);
    assertThat(err.toString().lines().toList()).singleElement().asString().startsWith("hearsay: ");
    return err.toString();
  }

  private String lastLine() {
    return out.toString().lines().reduce("", (before, line) -> line);
  }

  private int bench(String... more) {
    List<String> args = new ArrayList<>(List.of("bench", "dissemination", "--orgs", "2"));
    add(args, more, "--nodes", "4");
    add(args, more, "--blocks", "10");
    add(args, more, "--rate", "100");
    add(args, more, "--warmup", "100ms");
    args.addAll(List.of(more));
    return Main.run(
        args.toArray(String[]::new), new PrintWriter(out, true), new PrintWriter(err, true));
  }

  /** Adds an option unless the test sets it. */
  private static void add(List<String> args, String[] more, String option, String value) {
    if (!List.of(more).contains(option)) {
      args.addAll(List.of(option, value));
    }
  }
}
