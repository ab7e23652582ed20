// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The picture of the prefix tree in {@code docs/blocks.md}. */
class PrefixTreeFigureTest {
  private static final Path FIGURE = Repository.file("docs/pictures/prefix-tree.svg");

  /** If the tree or the drawing has changed, copy the file that the failure names. */
  @Test
  void figureShowsWhatTheCodeDoes() throws IOException {
    Path drawn = Files.createDirectories(Path.of("target")).resolve("prefix-tree.svg");
    Files.writeString(drawn, PrefixTreeFigure.svg());

    assertThat(FIGURE).as("copy %s", drawn).hasSameTextualContentAs(drawn);
  }
}
