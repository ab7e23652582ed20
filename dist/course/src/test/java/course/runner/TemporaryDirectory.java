// SPDX-License-Identifier: Apache-2.0
package course.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A directory that is deleted at the latest when the process exits, even after Ctrl+C. */
final class TemporaryDirectory {
  private final Path path;
  private final Thread hook = new Thread(this::deleteFiles);

  TemporaryDirectory() throws IOException {
    path = Files.createTempDirectory("course");
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      deleteFiles();
      throw exiting;
    }
  }

  Path path() {
    return path;
  }

  /**
   * Deletes the directory now.
   *
   * @throws IllegalStateException if the process is exiting, in which case the directory may have
   *     disappeared while it was in use
   */
  void delete() {
    deleteFiles();
    Runtime.getRuntime().removeShutdownHook(hook);
  }

  private synchronized void deleteFiles() {
    if (Files.notExists(path)) {
      return;
    }
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException | UncheckedIOException e) {
      System.err.println("check: cannot delete " + path + ": " + e);
    }
  }
}
