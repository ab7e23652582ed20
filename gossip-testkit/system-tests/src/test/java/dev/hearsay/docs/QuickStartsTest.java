// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.docs.MarkdownPage.CodeBlock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the form of the pages that newcomers start with. {@code .ci/quick-starts} runs them. */
class QuickStartsTest {

  @ParameterizedTest
  @ValueSource(strings = {"swap-an-adapter", "embed", "use-the-service", "test-with-containers"})
  void pageOpensWithCommandsAndTheirOutput(String name) {
    String text = read(name);
    String beforeTables = text.substring(0, text.indexOf("\n|"));

    assertThat(new MarkdownPage(beforeTables).blocks())
        .map(CodeBlock::language)
        .startsWith("sh", "text");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"swap-an-adapter", "embed", "use-the-service", "test-with-containers", "install"})
  void commandsAndDependenciesHaveNoPlaceholders(String name) {
    MarkdownPage page = new MarkdownPage(read(name));

    assertThat(PortableCommands.on(page)).isNotEmpty().noneMatch(command -> command.contains("…"));
    assertThat(page.blocks())
        .filteredOn(block -> block.language().equals("xml"))
        .map(block -> String.join("\n", block.lines()))
        .noneMatch(xml -> xml.contains("…"))
        .allMatch(xml -> !xml.contains("${hearsay.version}") || xml.contains("<hearsay.version>"));
  }

  private static String read(String name) {
    return Repository.read("docs/howto/" + name + ".md");
  }
}
