// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Citations and links lead to something that exists. */
class DocumentationReferencesTest {

  @Nested
  class InThisRepository {
    private final DocumentationReferences references = new DocumentationReferences(Repository.ROOT);

    @Test
    @Tag("slow")
    void everyCitedSectionOfTheProtocolExists() {
      assertThat(references.protocol()).hasSize(14);
      assertThat(references.citationsInSources()).isNotEmpty();
      assertThat(references.brokenCitations()).isEmpty();
    }

    @Test
    void everyLinkLeadsToAFileAndHeading() {
      assertThat(references.brokenLinks()).isEmpty();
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
    void aLinkThatCitesOneSectionAndLeadsToAnotherIsFound() throws IOException {
      write("docs/page.md", "[greeting §1](protocol/greeting.md#2-hello)");

      assertThat(references().brokenLinks())
          .containsExactly("docs/page.md: protocol/greeting.md#2-hello");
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
