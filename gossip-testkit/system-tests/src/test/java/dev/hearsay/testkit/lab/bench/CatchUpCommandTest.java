// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class CatchUpCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int bench(String... options) {
    return Main.run(
        Stream.concat(Stream.of("bench", "catch-up"), Stream.of(options)).toArray(String[]::new),
        new PrintWriter(out, true),
        new PrintWriter(err, true));
  }

  @Test
  void newNodeGetsAllBlocksInEachRun() throws IOException {
    int exitCode = bench("--peers", "2", "--blocks", "300", "--runs", "2", "--json", "-");

    assertThat(exitCode).as(out + "\n" + err).isZero();
    Map<String, Object> result = JSON.std.mapFrom(out.toString());
    assertThat(result)
        .containsEntry("peers", 2)
        .containsEntry("blocks", 300)
        .containsEntry("blockSize", 1024)
        .containsKeys("firstBlockMillis", "completeMillis", "cpuSeconds");
    assertThat((List<?>) result.get("completeMillis")).hasSize(2);
  }

  @Test
  void newNodeBackfillsAllBlocksInEachRun() throws IOException {
    int exitCode =
        bench("--backfill", "--peers", "1", "--blocks", "300", "--runs", "2", "--json", "-");

    assertThat(exitCode).as(out + "\n" + err).isZero();
    Map<String, Object> result = JSON.std.mapFrom(out.toString());
    assertThat(result).containsEntry("backfill", true);
    assertThat((List<?>) result.get("completeMillis")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"--peers,0", "--blocks,0", "--runs,0", "--block-size,-1"})
  void impossibleNumbersAreRefused(String option, String value) {
    assertThat(bench(option, value)).isEqualTo(2);
    assertThat(err.toString()).startsWith("hearsay: " + option + " " + value + " must be between");
  }
}
