// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveDocumentsTest {

  @TempDir private Path checkout;
  @TempDir private Path archive;

  @BeforeEach
  void writeTheFrontPage() throws IOException {
    write("dist/archive/src/README.md", "[Guide](../../../docs/guide.md)");
    write("docs/guide.md", "");
  }

  @Test
  void frontPageMovesToTheTop() throws IOException {
    collect();

    assertThat(archive.resolve("README.md")).hasContent("[Guide](docs/guide.md)");
  }

  @Test
  void linksAreFollowedFromPageToPage() throws IOException {
    write("docs/guide.md", "[Overview](../README.md#modules)");
    write("README.md", "[Guide](docs/guide.md) [Node](core/Node.java)");
    write("core/Node.java", "");
    write("core/Unlinked.java", "");

    assertThat(collect())
        .containsExactlyInAnyOrder(
            "README.md", "docs/guide.md", "source/README.md", "source/core/Node.java");
    assertThat(archive.resolve("docs/guide.md"))
        .hasContent("[Overview](../source/README.md#modules)");
    assertThat(archive.resolve("source/README.md"))
        .hasContent("[Guide](../docs/guide.md) [Node](core/Node.java)");
  }

  @Test
  void imagesAndDefinitionsAreRewritten() throws IOException {
    String page = "![Logo](../logo.png \"Logo\") <img src=\"../logo.png\">\n[logo]: ../logo.png";
    write("docs/guide.md", page);
    write("logo.png", "");

    assertThat(collect()).contains("source/logo.png");
    assertThat(archive.resolve("docs/guide.md")).hasContent(page.replace("../", "../source/"));
  }

  @Test
  void otherLinksStayAsTheyAre() throws IOException {
    String page = "[a](https://example.com/a) [b](#b) [c](../missing.md) [d](../..) [e](guide.md)";
    write("docs/guide.md", page);

    collect();

    assertThat(archive.resolve("docs/guide.md")).hasContent(page);
  }

  @Test
  void buildOutputAndStrayFilesAreLeftOut() throws IOException {
    write("docs/guide.md", "[Core](../core/)");
    write("docs/example/pom.xml", "");
    write("docs/example/target/example.jar", "");
    write("core/src/Node.java", "");
    write("core/target/Generated.java", "");
    write("core/node.log", "");
    Files.writeString(archive.resolve("earlier-build.md"), "");

    assertThat(collect())
        .containsExactlyInAnyOrder(
            "README.md", "docs/guide.md", "docs/example/pom.xml", "source/core/src/Node.java");
    assertThat(archive.resolve("docs/guide.md")).hasContent("[Core](../source/core)");
  }

  private void write(String name, String text) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private List<String> collect() throws IOException {
    ArchiveDocuments.main(new String[] {checkout.toString(), archive.toString(), "docs"});
    try (Stream<Path> files = Files.walk(archive)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> archive.relativize(file).toString().replace(File.separatorChar, '/'))
          .toList();
    }
  }
}
