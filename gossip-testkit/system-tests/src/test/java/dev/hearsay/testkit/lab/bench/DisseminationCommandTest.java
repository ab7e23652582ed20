// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.testkit.lab.LabCommand;
import java.io.IOException;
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
  private final LabCommand bench =
      new LabCommand(
          "bench dissemination --orgs=2 --nodes=4 --blocks=10 --rate=100 --warmup=100ms");

  @ParameterizedTest
  @ValueSource(strings = {"fabric-push", "flood"})
  void writesAllJsonFields(String strategy) throws IOException {
    Map<String, Object> result =
        bench.result("--transport", "memory", "--strategy", strategy, "--idle", "100ms");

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
    Map<String, Object> result = bench.result("--transport", "memory", "--strategy", "flood");

    assertThat((Integer) result.get("blockCopiesSent")).isGreaterThanOrEqualTo(20);
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs SIGSTOP")
  void othersGetAllBlocksBesideAStoppedMember() throws IOException {
    assertThat(bench.result("--stopped-member"))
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
    assertThat(bench.usageError("--nodes", "0")).contains("--nodes 0");
    assertThat(bench.usageError("--nodes", "3")).contains("--orgs 2 does not divide --nodes 3");
    assertThat(bench.usageError("--blocks", "0")).contains("--blocks 0");
    assertThat(bench.usageError("--strategy", "rumour"))
        .contains("--strategy: 'rumour' is unknown")
        .contains("fabric-push")
        .contains("flood");
    assertThat(bench.usageError("--stopped-member", "--transport", "memory"))
        .contains("--stopped-member");
    assertThat(bench.usageError("--kept-blocks", "-1")).contains("--kept-blocks -1");
    assertThat(bench.usageError("--warmup", "long")).contains("--warmup");
    assertThat(bench.usageError("--json", "absent/result.json")).contains("--json");
  }

  @Test
  void blocksOfTransactionsReachNodesWithLedgers() throws IOException {
    LabCommand small = new LabCommand("bench dissemination --nodes 3 --blocks 3 --warmup 0");

    assertThat(small.result("--block-size=700KB", "--clients=2", "--ledger"))
        .containsEntry("clients", 2);
  }
}
