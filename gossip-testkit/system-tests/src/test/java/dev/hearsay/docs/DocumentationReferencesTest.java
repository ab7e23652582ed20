// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every section, file, type and test that the documentation cites exists. */
class DocumentationReferencesTest {
  private static final Pattern CODE = Pattern.compile("`([a-zA-Z.]+)[^`]*`");
  private static final Pattern FABRIC_FILE = Pattern.compile("\\[([^]]+\\.(?:go|yaml))](?![(:])");
  private static final Pattern VECTORS = Pattern.compile("vectors]\\(([^)]+)\\): (`[^\\[]+?`)\\.");
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");
  private static final Pattern TEST_CLASS = Pattern.compile("`(\\w+Test)`");
  private static final Pattern TEST_METHOD = Pattern.compile("`([a-z]+[A-Z]\\w+)`");
  private static final Pattern CITED_TEST =
      Pattern.compile("`(\\w+)`\\s+in\\s+\\[\\w+]\\(([^)]+)\\)");
  private static final Pattern SCENE = Pattern.compile("#scene=(\\w+)");

  @Nested
  @TestInstance(Lifecycle.PER_CLASS)
  class InThisRepository {
    private final DocumentationReferences references = new DocumentationReferences(Repository.ROOT);
    private final String specification = String.join("", references.textsOf("docs/protocol/"));

    @Test
    @Tag("slow")
    void everyCitedSectionOfTheProtocolExists() {
      assertThat(references.protocol()).isNotEmpty();
      assertThat(references.citationsInSources()).isNotEmpty();
      assertThat(references.brokenCitations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
      "discovery, discovery §",
      "identity, identities §",
      "pull, dissemination §",
      "channel, channels §",
      "peer/election, state transfer §"
    })
    void protocolPackageCitesItsPageAndLinksItsDepartures(String name, String citation) {
      String directory = "src/main/java/dev/hearsay/domain/" + name + "/";

      assertThat(references.textsOf(directory)).anyMatch(text -> text.contains(citation));
      assertThat(references.textsOf(directory + "package-info.java"))
          .singleElement()
          .asString()
          .contains("Departures from Fabric", "docs/differences.md#");
    }

    @Test
    void everyLinkLeadsToAFileAndHeading() {
      assertThat(references.brokenLinks()).isEmpty();
      assertThat(references.brokenLinksInSources()).isEmpty();
    }

    @Test
    void everyTypeInTheTourAndTheIndexExists() {
      String[] index = Repository.read("docs/code-index.md").split("## From Fabric|### The `", -1);
      // The first column of the map has Fabric's names.
      String components = index[1].replaceAll("(?m)^(\\|[^|]*\\||[^|\n].*)", "");
      String prose =
          Repository.read("docs/tour.md").replaceAll("(?s)```.*?```", "") + index[0] + components;

      assertThat(found(CODE, prose))
          .filteredOn(name -> name.chars().anyMatch(Character::isUpperCase))
          .hasSizeGreaterThan(140)
          .allMatch(references::hasType);
    }

    @Test
    void everyTestClassInTheSpecificationExists() {
      assertThat(found(TEST_CLASS, specification)).isNotEmpty().allMatch(references::hasType);
    }

    @Test
    void everyConformanceCaseHasItsTest() {
      String page = Repository.read("docs/protocol/pitfalls.md");
      String cases = page.substring(page.indexOf("### B.5"), page.indexOf("### B.6"));
      String tests = String.join("", references.textsOf("/interop/"));

      assertThat(found(TEST_METHOD, cases))
          .hasSizeGreaterThanOrEqualTo(20)
          .allMatch(name -> tests.contains("void " + name + "("));
    }

    @Test
    void everyTestThatTheThreatModelCitesExists() {
      assertThat(CITED_TEST.matcher(Repository.read("SECURITY.md")).results())
          .hasSizeGreaterThan(25)
          .allSatisfy(test ->
              assertThat(Repository.read(test.group(2))).contains(" " + test.group(1) + "("));
    }

    @Test
    void everyVectorIsInItsFile() {
      assertThat(VECTORS.matcher(specification).results())
          .isNotEmpty()
          .allSatisfy(list -> {
            String vectors = Repository.read("docs/protocol/" + list.group(1));
            assertThat(found(NAME, list.group(2)))
                .allMatch(name -> vectors.contains('"' + name + '"'));
          });
    }

    @Test
    void everyFabricFileIsLinked() {
      assertThat(found(FABRIC_FILE, specification)).isNotEmpty();
      for (String page : references.textsOf("docs/protocol/")) {
        assertThat(found(FABRIC_FILE, page))
            .allMatch(
                file -> page.contains("\n[" + file + "]: https://github.com/hyperledger/fabric/"));
      }
    }

    @Test
    void everySceneInTheLectureExists() {
      String scenes = Repository.read("gossip-testkit/browser/src/main/page/scenes.js");

      assertThat(found(SCENE, Repository.read("docs/lecture.md")))
          .isNotEmpty()
          .allMatch(id -> scenes.contains("id: \"" + id + '"'));
    }

    private static List<String> found(Pattern pattern, String text) {
      return pattern.matcher(text).results().map(result -> result.group(1)).distinct().toList();
    }
  }

  @Nested
  class InAMadeUpRepository {
    @TempDir private Path root;

    @BeforeEach
    void describeAProtocol() throws IOException {
      write("README.md", "[the protocol](docs/protocol/README.md)");
      write(
          "docs/protocol/README.md",
          """
          | Name | Page | Answers |
          |---|---|---|
          | greeting | [Greeting](greeting.md) | who is greeted |
          | rules of greeting | [Rules](rules.md) | and how |
          """);
      write(
          "docs/protocol/greeting.md",
          """
          # Greeting
          ## 1. Hello
          ### 1.1 Hello, `World`!
          ## 2. Hello
          ```
          ## 3. This is an example
          ```
          """);
      write(
          "docs/protocol/rules.md",
          """
          ### A.1 Be polite
          1. Say hello.
          ### A.2 Be brief
          | 7 | Say nothing else. |
          """);
    }

    @Test
    void citationsOfExistingSectionsAreAccepted() throws IOException {
      write("a/Good.java", "// (greeting §1, §1.1 and §2, rules of greeting §A.1)");
      write("a/Items.java", "// (rules of greeting A.1.1 and A.2.7)");
      write("a/Split.java", "/**\n * As usual (rules of\n   * greeting §A.1 and\n * §A.2).\n */");
      write("a/Standard.java", "// test 2 of RFC 8032 §7.1");
      write(
          "docs/protocol/own.md", "## 1. Here\n[§1](#1-here), [greeting §1](greeting.md#1-hello)");

      assertThat(references().brokenCitations()).isEmpty();
      assertThat(references().brokenLinks()).isEmpty();
      assertThat(references().citationsInSources())
          .containsExactly(
              "greeting §1, §1.1 and §2",
              "rules of greeting §A.1",
              "rules of greeting A.1.1 and A.2.7",
              "rules of greeting §A.1 and §A.2");
    }

    @Test
    void citationsOfMissingSectionsAreFound() throws IOException {
      write("a/Example.java", "// (greeting §3)");
      write("a/Second.java", "// (greeting §1 and §1.2)");
      write("a/Split.java", "/**\n * As usual (greeting\n * §9).\n */");
      write("a/Item.java", "// (rules of greeting A.2.8)");
      write("docs/page.md", "See greeting §4.");

      assertThat(references().brokenCitations())
          .containsExactlyInAnyOrder(
              "a/Example.java: greeting §3",
              "a/Second.java: greeting §1 and §1.2",
              "a/Split.java: greeting §9",
              "a/Item.java: rules of greeting A.2.8",
              "docs/page.md: greeting §4");
    }

    @Test
    void citationsWithoutAKnownNameAreFound() throws IOException {
      write("a/Unknown.java", "// (parting §1)");
      write("a/Nameless.java", "// (§1)");
      write("docs/page.md", "As §1 says.");

      assertThat(references().brokenCitations())
          .containsExactly("a/Nameless.java: §1", "a/Unknown.java: §1", "docs/page.md: §1");
    }

    @Test
    void linksToMissingFilesAndHeadingsAreFound() throws IOException {
      write(
          "docs/page.md",
          """
          [good](../README.md) [good](protocol) [good](https://example.org/missing)
          [good](protocol/greeting.md#11-hello-world) [good](protocol/greeting.md#2-hello)
          `[code](missing.md)`
          [no file](missing.md) [no heading](protocol/greeting.md#3-this-is-an-example)
          [no heading here](#top) [no page](protocol#greeting)
          """);

      assertThat(references().brokenLinks())
          .containsExactly(
              "docs/page.md: missing.md",
              "docs/page.md: protocol/greeting.md#3-this-is-an-example",
              "docs/page.md: #top",
              "docs/page.md: protocol#greeting");
    }

    @Test
    void missingPagesAndHeadingsInJavadocAreFound() throws IOException {
      write("a/Good.java", "// {@code docs/protocol/greeting.md#2-hello}");
      write("a/Heading.java", "/**\n * {@code\n * docs/protocol/greeting.md#parting}\n */");
      write("a/Page.java", "// {@code docs/missing.md}");

      assertThat(references().brokenLinksInSources())
          .containsExactly(
              "a/Heading.java: {@code docs/protocol/greeting.md#parting}",
              "a/Page.java: {@code docs/missing.md}");
    }

    @Test
    void pagesInTheRootDirectoryAreChecked() throws IOException {
      write("CONTRIBUTING.md", "## Commands\n[no file](missing.md)");
      write("docs/page.md", "[good](../CONTRIBUTING.md#commands)");

      assertThat(references().brokenLinks()).containsExactly("CONTRIBUTING.md: missing.md");
    }

    @Test
    void aLinkThatCitesOneSectionAndLeadsToAnotherIsFound() throws IOException {
      write("docs/page.md", "[greeting §1](protocol/greeting.md#2-hello)");

      assertThat(references().brokenLinks())
          .containsExactly("docs/page.md: protocol/greeting.md#2-hello");
    }

    @Test
    void missingTypesAndMembersAreFound() throws IOException {
      write("a/node/Input.java", "interface Input { record Tick() {} }");

      assertThat(List.of("Input", "node.Input", "Input.Tick")).allMatch(references()::hasType);
      assertThat(List.of("Invented", "id.Input", "Input.Invented"))
          .noneMatch(references()::hasType);
    }

    @Test
    void headingsOfTheSameNameHaveDifferentAnchors() {
      assertThat(new MarkdownPage("# Why?\n# Why\n## [Why](x.md) *not*").anchors())
          .containsExactlyInAnyOrder("why", "why-1", "why-not");
    }

    private DocumentationReferences references() {
      return new DocumentationReferences(root);
    }

    private void write(String name, String text) throws IOException {
      Path file = root.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    }
  }
}
