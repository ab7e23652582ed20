// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.transcript;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every transcript in the manual. */
class TranscriptsTest {

  /** The system property that replaces the output in the files instead of checking it. */
  private static final String RECORD = "transcripts.record";

  private static final String DIRECTORY = "docs/transcripts/";

  /** Tests run in the directory of their module. */
  private static final Path ROOT = Path.of("../..");

  static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve(DIRECTORY))) {
      return files
          .map(file -> DIRECTORY + file.getFileName())
          .filter(name -> name.endsWith(".txt"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("files")
  void showsWhatTheNodesDo(String name) throws IOException {
    Path file = ROOT.resolve(name);
    Transcript recorded = new Transcript(name, Files.readString(file));

    Transcript actual = recorded.run();

    List<String> diff = recorded.diff(actual);
    if (Boolean.getBoolean(RECORD)) {
      Files.writeString(file, actual.text());
    } else if (!diff.isEmpty()) {
      fail(
          """
          The transcript (-) differs from what the nodes do (+):
          %s
          If the change is intended, regenerate the transcripts, and reread their comments:
            mvn -B -pl gossip-testkit/simulator -am test -Dtest=TranscriptsTest -D%s=true
          """,
          String.join("\n", diff), RECORD);
    }
    assertThat(actual.staleTimes())
        .as("times that the comments in %s quote, but that are not in its output", name)
        .isEmpty();
  }
}
