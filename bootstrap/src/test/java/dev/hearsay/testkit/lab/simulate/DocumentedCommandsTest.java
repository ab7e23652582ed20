// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Parses the commands and options of the documentation. */
class DocumentedCommandsTest {
  private static final Path PAGE = Repository.file("docs/howto/simulate.md");
  private static final Path README = Repository.file("README.md");
  private static final Pattern COMMAND = Pattern.compile("\\./hearsay simulate ([^`\\n]*)");
  private static final Pattern OPTION = Pattern.compile("(?m)^\\|.*?\\| `(--[^`]*)`");

  @Test
  void everyDocumentedCommandAndOptionIsValid() throws IOException {
    List<String> documented = new ArrayList<>(found(COMMAND, README));
    documented.addAll(found(COMMAND, PAGE));
    documented.addAll(found(OPTION, PAGE));

    assertThat(documented).hasSizeGreaterThan(12);
    for (String words : documented) {
      assertThatCode(() -> SimulateOptionsTest.parse(words.split(" ", -1)))
          .as(words)
          .doesNotThrowAnyException();
    }
  }

  private static List<String> found(Pattern pattern, Path page) throws IOException {
    return pattern
        .matcher(Files.readString(page))
        .results()
        .map(result -> result.group(1))
        .toList();
  }
}
