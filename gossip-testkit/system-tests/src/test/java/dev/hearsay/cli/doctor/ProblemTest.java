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
    String section = HowToPage.of("find-mistakes.md").text().split("\n## Findings\n", 2)[1];

    assertThat(NAME.matcher(section).results().map(name -> name.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Problem.values()).map(Problem::key).toList());
  }
}
