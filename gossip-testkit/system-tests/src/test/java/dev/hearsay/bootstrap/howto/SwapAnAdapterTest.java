// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.fixtures.process.CommandResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands in {@code swap-crypto.md} and {@code spread-blocks.md}. */
@Timeout(300)
@Tag("slow")
class SwapAnAdapterTest {
  private static final List<HowToPage> PAGES =
      List.of(HowToPage.of("swap-crypto.md"), HowToPage.of("spread-blocks.md"));
  private static final String PROGRAM = "./hearsay";

  @TempDir private Path folder;

  static List<List<String>> commands() {
    return PAGES.stream().flatMap(page -> page.commands().stream()).toList();
  }

  @Test
  void allCommandsRunHearsay() {
    assertThat(PAGES)
        .allSatisfy(page ->
            assertThat(page.commands())
                .isNotEmpty()
                .allMatch(words -> words.getFirst().equals(PROGRAM)));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aCommandSucceeds(List<String> words) {
    CommandResult result = Cli.run(testArguments(words));

    assertThat(result.exitCode()).as("%s: %s", words, result.text()).isZero();
  }

  /** Writes files to the folder of the test, and gives a demo enough time on a busy machine. */
  private String[] testArguments(List<String> words) {
    List<String> arguments = new ArrayList<>(words.subList(1, words.size()));
    int out = arguments.indexOf("--out") + 1;
    if (out > 0) {
      arguments.set(out, folder.resolve(arguments.get(out)).toString());
    }
    if (arguments.getFirst().equals("demo")) {
      arguments.add("--duration=4m");
    }
    return arguments.toArray(String[]::new);
  }
}
