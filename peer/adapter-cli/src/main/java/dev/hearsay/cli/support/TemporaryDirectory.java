// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A temporary directory that is deleted, along with its content, when it is closed.
 *
 * @param path the directory's path
 */
public record TemporaryDirectory(Path path) implements AutoCloseable {
  /**
   * Creates a temporary directory.
   *
   * @throws SetupException if the directory cannot be created
   */
  public static TemporaryDirectory create() {
    try {
      return new TemporaryDirectory(Files.createTempDirectory("hearsay-"));
    } catch (IOException e) {
      throw new SetupException(
          "cannot create a temporary directory (%s): specify another location with the Java option -Djava.io.tmpdir"
              .formatted(e.getMessage()),
          e);
    }
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
