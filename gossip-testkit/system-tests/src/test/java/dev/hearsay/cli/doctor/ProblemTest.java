// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProblemTest {
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  @Test
  void theManualNamesAllMistakes() {
    String page = HowToPage.of("troubleshooting.md").text();
    String table = page.substring(page.indexOf("| Category | Findings |")).split("\n\n", 2)[0];

    assertThat(NAME.matcher(table).results().map(name -> name.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Problem.values()).map(Problem::key).toList());
  }

  @Test
  void adviceForAReplacedChainCoversEveryPeerAndRefersToTheManual() {
    String section = "Restored or re-created channels";

    assertThat(Problem.BLOCKS_REJECTED.remedy())
        .containsSubsequence("backup", "stop all nodes and Fabric peers", "block log", section);
    assertThat(Problem.ORDERERS_REFUSE.remedy()).contains(section);
    assertThat(HowToPage.of("troubleshooting.md").text()).contains("\n### " + section + "\n");
  }
}
