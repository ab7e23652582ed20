// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.lab.LabCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class CatchUpCommandTest {
  private final LabCommand bench = new LabCommand("bench catch-up");

  @Test
  void newNodeGetsAllBlocksInEachRun() throws IOException {
    Map<String, Object> result = bench.result("--peers", "2", "--blocks", "300", "--runs", "2");

    assertThat(result)
        .containsEntry("peers", 2)
        .containsEntry("blocks", 300)
        .containsEntry("blockSize", 1024)
        .containsKeys("firstBlockMillis", "completeMillis", "cpuSeconds");
    assertThat((List<?>) result.get("completeMillis")).hasSize(2);
  }

  @Test
  @Tag("slow")
  void newNodeBackfillsAllBlocksInEachRun() throws IOException {
    Map<String, Object> result =
        bench.result("--backfill", "--peers", "1", "--blocks", "300", "--runs", "2");

    assertThat(result).containsEntry("backfill", true);
    assertThat((List<?>) result.get("completeMillis")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"--peers,0", "--blocks,0", "--runs,0", "--clients,-1", "--block-size,-1"})
  void impossibleNumbersAreRefused(String option, String value) {
    assertThat(bench.usageError(option, value))
        .startsWith("hearsay: " + option + " " + value + " must be between");
  }
}
