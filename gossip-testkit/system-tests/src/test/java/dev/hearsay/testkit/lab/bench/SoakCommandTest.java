// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class SoakCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int bench(String... options) {
    return Main.run(
        Stream.concat(Stream.of("bench", "soak"), Stream.of(options)).toArray(String[]::new),
        new PrintWriter(out, true),
        new PrintWriter(err, true));
  }

  /** Other tests share this process, so its memory may or may not stay flat. */
  @Test
  void reportsMemoryAfterTheWarmUpAndAfterEachTenth() throws IOException {
    int exitCode =
        bench("--warmup-blocks", "5", "--blocks", "120", "--block-size", "70KB", "--json", "-");

    Map<String, Object> result = JSON.std.mapFrom(out.toString());
    assertThat(result)
        .containsEntry("goalMet", exitCode == 0)
        .containsEntry("deliveries", 250)
        .containsEntry("expectedDeliveries", 250);
    assertThat(result.get("publishedBytes"))
        .asInstanceOf(LIST)
        .hasSize(11)
        .startsWith(5 * 70_000, 17 * 70_000)
        .endsWith(125 * 70_000);
  }

  @ParameterizedTest
  @CsvSource({"--nodes,1", "--blocks,9", "--warmup-blocks,-1", "--block-size,-1"})
  void impossibleNumbersAreRefused(String option, String value) {
    assertThat(bench(option, value)).isEqualTo(2);
    assertThat(err.toString()).startsWith("hearsay: " + option + " " + value + " must be between");
  }
}
