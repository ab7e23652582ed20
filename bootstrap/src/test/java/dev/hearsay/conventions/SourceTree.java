// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * The sources of a repository without what was generated or downloaded, and without the programs of
 * users below {@code dist} and {@code docs/examples}.
 */
public final class SourceTree {
  private static final Set<String> SKIPPED =
      Set.of("target", "node_modules", ".git", "dist", "docs/examples");

  private final TreeMap<Path, String> sources = new TreeMap<>();

  private SourceTree(Path root) {
    try {
      Files.walkFileTree(root, new Collector(root));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** All Java sources below {@code root}. */
  public static SourceTree below(Path root) {
    return new SourceTree(root);
  }

  /** All Java sources of this repository. */
  public static SourceTree ofTheRepository() {
    return new SourceTree(Repository.ROOT);
  }

  /** All files, relative to the root, sorted. */
  public List<Path> files() {
    return List.copyOf(sources.keySet());
  }

  /** The files of production, as opposed to tests and the course's sample solutions. */
  public List<Path> production() {
    return files().stream().filter(SourceTree::isProduction).toList();
  }

  static boolean isProduction(Path file) {
    return unixPath(file).contains("src/main/java/") && !file.startsWith("docs");
  }

  /** The text of a file. */
  public String text(Path file) {
    return sources.getOrDefault(file, "");
  }

  public static String unixPath(Path file) {
    return file.toString().replace('\\', '/');
  }

  private final class Collector extends SimpleFileVisitor<Path> {
    private final Path root;

    private Collector(Path root) {
      this.root = root;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      return SKIPPED.stream().anyMatch(folder::endsWith)
          ? FileVisitResult.SKIP_SUBTREE
          : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (file.toString().endsWith(".java")) {
        sources.put(root.relativize(file), Files.readString(file));
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
