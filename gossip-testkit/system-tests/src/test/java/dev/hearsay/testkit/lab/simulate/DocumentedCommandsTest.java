// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.howto.HowToPage;
import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.testkit.scenario.Script;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Parses the commands and options of the documentation. */
class DocumentedCommandsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          README.md;              0;  \\./hearsay simulate ([^`\\n]*)
          docs/howto/simulate.md; 3;  \\./hearsay simulate ([^`\\n]*)
          docs/howto/simulate.md; 10; (?m)^\\|.*?\\| `(--[^`]*)`
          docs/lecture.md;        1;  (?m)^\\./hearsay simulate (.*)
          """)
  void everyDocumentedCommandAndOptionIsValid(String page, int minimum, String pattern) {
    assertThat(Pattern.compile(pattern).matcher(Repository.read(page)).results())
        .map(found -> found.group(1))
        .hasSizeGreaterThanOrEqualTo(minimum)
        .allSatisfy(
            words -> assertThatCode(() -> parse(words)).as(words).doesNotThrowAnyException());
  }

  @Test
  void spacesInAScriptAreIgnored() {
    assertThat(parse("--script \"seed=7& 3s=publish:org1-peer3& 5s=heal\"").script())
        .contains(Script.parse("seed=7&3s=publish:org1-peer3&5s=heal"));
  }

  private static SimulateOptions parse(String arguments) {
    String[] words = HowToPage.words(arguments).toArray(String[]::new);
    Probe probe = new Probe();
    new CommandLine(probe, new CommandFactory(new Lab())).parseArgs(words);
    probe.options.check();
    return probe.options;
  }

  /** A command that only parses its options. */
  @Command(name = "simulate")
  private static final class Probe {
    @Mixin private SimulateOptions options = new SimulateOptions(new Lab());
  }
}
