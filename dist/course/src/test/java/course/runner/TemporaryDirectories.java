// SPDX-License-Identifier: Apache-2.0
package course.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Creates directories that are deleted when the process exits, even after Ctrl+C. */
final class TemporaryDirectories {

  private TemporaryDirectories() {}

  static Path create() throws IOException {
    Path directory = Files.createTempDirectory("course");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
    return directory;
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException | UncheckedIOException e) {
      System.err.println("check: cannot delete " + directory + ": " + e);
    }
  }
}
