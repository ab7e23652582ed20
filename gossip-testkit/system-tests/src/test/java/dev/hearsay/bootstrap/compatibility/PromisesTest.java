// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PromisesTest {
  private static final Map<String, String> CURRENT = Map.of("a", "2", "b", "", "c", "3");

  private Path file;

  @BeforeEach
  void writeList(@TempDir Path directory) throws IOException {
    file = Files.write(directory.resolve("list.txt"), List.of("# why", "a: 1", "b", "d: 4"));
  }

  @Test
  void changedAndRemovedEntriesAreReported() throws IOException {
    assertThat(new Promises(file).broken(CURRENT))
        .containsExactly("changed: a: 1, now a: 2", "removed: d: 4");
  }

  @Test
  void recordingAddsWhatIsNewAndNeverRemovesAnything() throws IOException {
    new Promises(file).record(CURRENT);

    assertThat(file).hasContent("# why\na: 1\nb\nc: 3\nd: 4\n");
  }
}
