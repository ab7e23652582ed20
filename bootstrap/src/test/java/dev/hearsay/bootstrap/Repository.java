// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The checkout that contains the tests' working directory. */
public final class Repository {
  private static final String MARKER = "gossip-domain";

  /** The absolute path of the top-level directory. */
  public static final Path ROOT = findRoot();

  private Repository() {}

  /** Resolves a path that is relative to the top-level directory. */
  public static Path file(String path) {
    return ROOT.resolve(path);
  }

  /** Returns the text of a file whose path is relative to the top-level directory. */
  public static String read(String path) {
    try {
      return Files.readString(file(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path findRoot() {
    Path start = Path.of("").toAbsolutePath();
    for (Path directory = start; directory != null; directory = directory.getParent()) {
      if (Files.isDirectory(directory.resolve(MARKER))) {
        return directory;
      }
    }
    throw new IllegalStateException("no directory above " + start + " contains " + MARKER);
  }
}
