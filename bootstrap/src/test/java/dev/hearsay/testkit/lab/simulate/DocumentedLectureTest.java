// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The commands and scenes of {@code docs/lecture.md} exist. */
class DocumentedLectureTest {
  private static final Path LECTURE = Repository.file("docs/lecture.md");
  private static final Path SCENES =
      Repository.file("gossip-testkit/browser/src/main/page/scenes.js");
  private static final Pattern COMMAND = Pattern.compile("(?m)^hearsay simulate (.*)");
  private static final Pattern SCENE = Pattern.compile("#scene=(\\w+)");

  @Test
  void everyCommandIsValid() throws IOException {
    assertThat(found(COMMAND))
        .isNotEmpty()
        .allSatisfy(words -> SimulateOptionsTest.parse(words.split(" ", -1)));
  }

  @Test
  void everySceneIsInThePage() throws IOException {
    String scenes = Files.readString(SCENES);

    assertThat(found(SCENE)).isNotEmpty().allMatch(id -> scenes.contains("id: \"" + id + '"'));
  }

  private static List<String> found(Pattern pattern) throws IOException {
    return pattern.matcher(Files.readString(LECTURE)).results().map(hit -> hit.group(1)).toList();
  }
}
