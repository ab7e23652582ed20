// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares {@code README.md} with the example, and its chart with {@code docs/measurements.md}. */
class ReadmeTest {
  private static final String README = Repository.read("README.md");
  private static final Pattern FIGURE = Pattern.compile("\\d[\\d.]*\\s(?:s|ms|MB/s)\\b");

  @Test
  void chartShowsTheMeasuredFigures() {
    String row = "**8 nodes, 20 Mbit/s";

    assertThat(figuresIn(Repository.read("docs/pictures/performance.svg")))
        .containsExactly(
            measured(row, "Hearsay, gossip"),
            measured(row, "Fabric, gossip"),
            measured(row, "Fabric, direct"))
        .isEqualTo(figuresIn(altTextOfTheChart()));
  }

  @Test
  void javaIsQuotedFromTheCompiledExample() {
    assertThat(HowToPage.of("../../README.md").excerpts())
        .isNotEmpty()
        .allMatch(HowToPage.Excerpt::isInSource);
  }

  @Test
  void firstProgramHasAtMostTwentyLines() {
    String program = README.substring(README.indexOf("```java\n")).split("```", -1)[1];

    assertThat(program.lines().skip(1)).hasSizeBetween(10, 20);
  }

  private static String altTextOfTheChart() {
    int end = README.indexOf("](docs/pictures/performance.svg)");
    return README.substring(README.lastIndexOf("![", end), end);
  }

  private static String measured(String row, String column) {
    return figuresIn(cell(row, column)).getFirst();
  }

  /** Returns a cell of the first table row that starts with {@code row}. */
  private static String cell(String row, String column) {
    String page = Repository.read("docs/measurements.md");
    assertThat(page).contains("| " + row);
    int start = page.indexOf("| " + row);
    List<String> header = firstRow(page.substring(page.lastIndexOf("\n\n", start)));
    return firstRow(page.substring(start)).get(header.indexOf(column));
  }

  private static List<String> firstRow(String table) {
    return List.of(table.strip().lines().findFirst().orElseThrow().split(" ?\\| ?", -1));
  }

  private static List<String> figuresIn(String text) {
    return FIGURE.matcher(text.replace('\n', ' ')).results().map(MatchResult::group).toList();
  }
}
