// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rules about sources that class files say nothing about: licence, package descriptions, forbidden
 * words, names.
 */
final class SourceRules {
  private static final String LICENCE = "// SPDX-License-Identifier: Apache-2.0";
  private static final String PACKAGE_INFO = "package-info.java";
  private static final String ABOUT_RULES = "conventions/";

  private static final List<String> FORBIDDEN =
      List.of("TODO", "FIXME", "@Disabled", "Thread.sleep(", "org.mockito", "@SuppressFBWarnings");

  /** The modules that a user of the gossip service needs, without the peer or the CLI. */
  private static final List<String> SERVICE_MODULES =
      List.of(
          "gossip-domain",
          "gossip-application",
          "adapter-grpc",
          "adapter-crypto-bc",
          "adapter-metrics",
          "extensions/adapter-disk",
          "proto",
          "libraries");

  /** A comment, a text block, a character literal or a string literal. */
  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          "//[^\\n]*+|(?s:/\\*.*?\\*/|\"\"\".*?\"\"\")|'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"");

  /** Matches no logger name that begins with {@code hearsay.node}. */
  private static final Pattern PEER_TERM =
      Pattern.compile(
          "(?i:embedder)|core\\.yaml|\\bCORE_"
              + "|(?<![\\w.])(?:peer|operations|metrics|hearsay(?!\\.node\\b))\\.[A-Za-z]");

  private final SourceTree tree;

  SourceRules(SourceTree tree) {
    this.tree = tree;
  }

  /** The sources whose first line does not name the licence. */
  List<Path> withoutLicence() {
    return tree.files().stream()
        .filter(file -> !tree.text(file).lines().findFirst().equals(Optional.of(LICENCE)))
        .toList();
  }

  /** The {@code package-info} files that are missing, lack a description or {@code @NullMarked}. */
  Set<Path> packagesWithoutDescription() {
    Set<Path> found = new LinkedHashSet<>();
    for (Path file : tree.production()) {
      Path description = file.resolveSibling(PACKAGE_INFO);
      String text = tree.text(description);
      if (!text.contains("@NullMarked") || !text.contains("/**")) {
        found.add(description);
      }
    }
    return found;
  }

  /** The sources with forbidden words, each with the word. */
  List<String> withForbiddenWords() {
    return tree.files().stream()
        .filter(file -> !SourceTree.unixPath(file).contains(ABOUT_RULES))
        .filter(file -> !SourceTree.unixPath(file).contains("fixture/hearsay/"))
        .flatMap(file ->
            FORBIDDEN.stream()
                // CodingRulesTest decides which production code may sleep.
                .filter(word -> !word.equals("Thread.sleep(") || !SourceTree.isProduction(file))
                .filter(tree.text(file)::contains)
                .map(word -> file + ": " + word))
        .toList();
  }

  /**
   * The string literals of the gossip service that mention "embedder", {@code core.yaml} or one of
   * its keys. An application that uses only the service has no such file.
   */
  List<String> serviceTextsWithPeerTerms() {
    return tree.production().stream()
        .filter(file -> SERVICE_MODULES.stream().anyMatch(file::startsWith))
        .flatMap(file ->
            COMMENT_OR_LITERAL
                .matcher(tree.text(file))
                .results()
                .map(MatchResult::group)
                .filter(text -> text.startsWith("\"") && PEER_TERM.matcher(text).find())
                .map(text -> file.getFileName() + ": " + text))
        .toList();
  }

  /** The names of several public types, which programs with wildcard imports cannot use. */
  Set<String> duplicateNames() {
    Set<String> names = new HashSet<>();
    return tree.production().stream()
        .filter(file -> tree.text(file).lines().anyMatch(line -> line.startsWith("public ")))
        .map(file -> file.getFileName().toString().replace(".java", ""))
        .filter(name -> !names.add(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
