// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the documentation for the release archives, so that its relative links work there.
 * Usage: {@code ArchiveDocuments CHECKOUT DIRECTORY PATH...}.
 *
 * <p>Each {@code PATH} is a file or directory that has the same place in the archive as in the
 * checkout. Any other file that a collected Markdown page links to goes under {@code source}, and
 * the link is rewritten. A link that is dead in the checkout stays as it is.
 */
public final class ArchiveDocuments {
  private static final Path FRONT_PAGE = Path.of("dist/archive/src/README.md");

  /**
   * Matches the start of an inline link, a link definition or an HTML attribute, and then a
   * relative path without its fragment.
   */
  private static final Pattern LINK =
      Pattern.compile(
          "(?m)(\\]\\(|^\\[[^\\]\\n]+\\]: +|\\b(?:href|src|srcset)=\")"
              + "([\\w.][\\w./+@-]*)(?=[#)\"\\s]|$)");

  /** Selects the files of a linked directory, which may also hold logs, keys or editor files. */
  private static final Pattern SOURCE_FILE = Pattern.compile("[^.].*\\.(java|md|proto)");

  private final Path checkout;
  private final List<Path> kept;

  // All of these paths are relative to the checkout.
  private final Set<Path> found = new HashSet<>();
  private final Queue<Path> pending = new ArrayDeque<>();

  private ArchiveDocuments(Path checkout, List<Path> kept) {
    this.checkout = checkout;
    this.kept = kept;
  }

  /** Replaces the contents of the directory with the documentation. */
  public static void main(String[] args) throws IOException {
    List<Path> kept = Stream.of(args).skip(2).map(Path::of).toList();
    Path directory = Path.of(args[1]);
    delete(directory);
    new ArchiveDocuments(Path.of(args[0]).toAbsolutePath().normalize(), kept).writeTo(directory);
  }

  private void writeTo(Path directory) throws IOException {
    add(FRONT_PAGE);
    for (Path path : kept) {
      filesIn(path).forEach(this::add);
    }
    while (!pending.isEmpty()) {
      Path file = pending.remove();
      Path copy = directory.resolve(placeOf(file));
      Files.createDirectories(copy.getParent());
      if (file.toString().endsWith(".md")) {
        Files.writeString(copy, rewrite(file));
      } else {
        Files.copy(checkout.resolve(file), copy);
      }
    }
  }

  /** Returns the text of the page with links for the archive, and adds the linked files. */
  private String rewrite(Path page) throws IOException {
    StringBuilder text = new StringBuilder();
    Matcher link = LINK.matcher(Files.readString(checkout.resolve(page)));
    while (link.find()) {
      Path target = page.resolveSibling(link.group(2)).normalize();
      if (!target.startsWith("..") && Files.exists(checkout.resolve(target))) {
        addLinked(target);
        link.appendReplacement(text, "$1" + Matcher.quoteReplacement(linkBetween(page, target)));
      }
    }
    return link.appendTail(text).toString();
  }

  private void addLinked(Path target) throws IOException {
    for (Path file : filesIn(target)) {
      if (file.equals(target) || SOURCE_FILE.matcher(file.getFileName().toString()).matches()) {
        add(file);
      }
    }
  }

  private void add(Path file) {
    if (found.add(file)) {
      pending.add(file);
    }
  }

  private String linkBetween(Path page, Path target) {
    Path link = placeOf(page).resolveSibling("").relativize(placeOf(target));
    return link.toString().isEmpty() ? "." : link.toString().replace(File.separatorChar, '/');
  }

  private Path placeOf(Path path) {
    if (path.equals(FRONT_PAGE)) {
      return Path.of("README.md");
    }
    return kept.stream().anyMatch(path::startsWith) ? path : Path.of("source").resolve(path);
  }

  /** Lists the files at or below the path, except for build output. */
  private List<Path> filesIn(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(checkout.resolve(path))) {
      return files
          .filter(Files::isRegularFile)
          .map(checkout::relativize)
          .filter(file -> !isBuildOutput(file))
          .toList();
    }
  }

  private static boolean isBuildOutput(Path file) {
    for (Path name : file) {
      if (name.toString().equals("target")) {
        return true;
      }
    }
    return false;
  }

  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> paths = Files.walk(directory)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }
}
