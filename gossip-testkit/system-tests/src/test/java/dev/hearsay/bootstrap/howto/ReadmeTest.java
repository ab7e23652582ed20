// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the figures in {@code README.md} and its chart with {@code docs/measurements.md}. */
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
        .isEqualTo(figuresIn(README.substring(0, README.indexOf("performance.svg"))));
  }

  @Test
  void textQuotesTheMeasuredFigures() {
    assertThat(figuresIn(README.substring(README.indexOf("performance.svg"))))
        .containsExactly(
            measured("**4 nodes, 1 Gbit/s", "Hearsay, gossip"),
            measured("Median time, last", "Hearsay, gossip"),
            measured("Median time, last", "Fabric, gossip"),
            measured("Median time, last", "Fabric, direct"),
            measured("`kill-leader`", "Hearsay"),
            measured("`freeze-leader`", "Hearsay"),
            measured("`kill-leader`", "Fabric, gossip"),
            measured("`freeze-leader`", "Fabric, gossip"),
            measured("`none`", "Fabric, gossip"),
            cell("`none`", "Fabric, gossip").replaceAll(".*–(.*)\\)", "$1 s"));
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
