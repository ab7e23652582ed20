// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.conventions.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The evidence that the specification and the threat model cite exists. */
class DocumentedEvidenceTest {
  private static final Path PROTOCOL = Repository.file("docs/protocol");
  private static final Pattern FABRIC_FILE = Pattern.compile("\\[([^]]+\\.(?:go|yaml))](?![(:])");
  private static final Pattern VECTORS = Pattern.compile("vectors]\\(([^)]+)\\): (`[^\\[]+?`)\\.");
  private static final Pattern TEST_CLASS = Pattern.compile("`(\\w+Test)`");
  private static final Pattern TEST_METHOD = Pattern.compile("`([a-z]+[A-Z]\\w+)`");
  private static final Pattern CITED_TEST =
      Pattern.compile("`(\\w+)`\\s+in\\s+\\[\\w+]\\(([^)]+)\\)");
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  private final SourceTree tree = SourceTree.ofTheRepository();

  @Test
  void everyFileOfFabricIsLinked() throws IOException {
    List<String> files = new ArrayList<>();
    for (String page : pages()) {
      for (String file : found(FABRIC_FILE, page)) {
        assertThat(page).contains("\n[" + file + "]: https://github.com/hyperledger/fabric/");
        files.add(file);
      }
    }
    assertThat(files).isNotEmpty();
  }

  @Test
  void everyVectorIsInItsFile() throws IOException {
    List<MatchResult> lists = VECTORS.matcher(String.join("", pages())).results().toList();

    assertThat(lists).isNotEmpty();
    for (MatchResult list : lists) {
      String vectors = Files.readString(PROTOCOL.resolve(list.group(1)));
      assertThat(found(NAME, list.group(2))).allMatch(name -> vectors.contains('"' + name + '"'));
    }
  }

  @Test
  void everyTestThatTheThreatModelCitesExists() throws IOException {
    String page = Repository.read("SECURITY.md");
    List<MatchResult> citations = CITED_TEST.matcher(page).results().toList();

    assertThat(citations)
        .hasSizeGreaterThan(25)
        .allSatisfy(test ->
            assertThat(tree.text(Path.of(test.group(2)))).contains(" " + test.group(1) + "("));
  }

  @Test
  void everyTestClassExists() throws IOException {
    List<String> files = tree.files().stream().map(file -> file.getFileName().toString()).toList();

    assertThat(found(TEST_CLASS, String.join("", pages())))
        .isNotEmpty()
        .allMatch(name -> files.contains(name + ".java"));
  }

  @Test
  void everyConformanceCaseHasItsTest() throws IOException {
    String page = Files.readString(PROTOCOL.resolve("pitfalls.md"));
    String cases = page.substring(page.indexOf("### B.5"), page.indexOf("### B.6"));
    String tests =
        tree.files().stream()
            .filter(file -> SourceTree.unixPath(file).contains("/interop/"))
            .map(tree::text)
            .collect(joining());

    assertThat(found(TEST_METHOD, cases))
        .hasSizeGreaterThanOrEqualTo(20)
        .allMatch(name -> tests.contains("void " + name + "("));
  }

  private static List<String> pages() throws IOException {
    List<String> pages = new ArrayList<>();
    try (Stream<Path> files = Files.list(PROTOCOL)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".md")).toList()) {
        pages.add(Files.readString(file));
      }
    }
    return pages;
  }

  private static List<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(result -> result.group(1)).toList();
  }
}
