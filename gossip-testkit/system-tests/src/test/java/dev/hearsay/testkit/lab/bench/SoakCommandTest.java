// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.testkit.lab.LabCommand;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class SoakCommandTest {
  private final LabCommand bench = new LabCommand("bench soak");

  /** Other tests share this process, so its memory may or may not stay flat. */
  @Test
  void reportsMemoryAfterTheWarmUpAndAfterEachTenth() throws IOException {
    CommandResult run =
        bench.run("--warmup-blocks", "5", "--blocks", "120", "--block-size", "70KB", "--json", "-");

    Map<String, Object> result = JSON.std.mapFrom(run.out());
    assertThat(result)
        .containsEntry("goalMet", run.exitCode() == 0)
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
    assertThat(bench.usageError(option, value))
        .startsWith("hearsay: " + option + " " + value + " must be between");
  }
}
