// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The figure of {@code docs/prefix-tree.md}. */
class PrefixTreeFigureTest {
  private static final Path FIGURE = Repository.file("docs/protocol/prefix-tree.svg");

  /** If it fails because the tree has changed, take over the file that it names. */
  @Test
  void figureShowsWhatTheCodeDoes() throws IOException {
    Path drawn = Files.createDirectories(Path.of("target")).resolve("prefix-tree.svg");
    Files.writeString(drawn, PrefixTreeFigure.svg());

    assertThat(FIGURE).as("copy %s", drawn).hasSameTextualContentAs(drawn);
  }
}
