// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.domain.limit.PrintableText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A text table whose columns are as wide as their content. Cells may contain untrusted text, so
 * unprintable characters are replaced.
 */
public final class TextTable {
  private static final String GAP = "  ";

  private final List<List<String>> rows = new ArrayList<>();

  /** The index of the first right-aligned column. Earlier columns are left-aligned. */
  private final int firstRightAligned;

  private TextTable(List<String> titles, int firstRightAligned) {
    this.firstRightAligned = firstRightAligned;
    addRow(titles);
  }

  /** Creates a table that contains only the header row. */
  public TextTable(String... titles) {
    this(List.of(titles));
  }

  /** Creates a table that contains only the header row. */
  public TextTable(List<String> titles) {
    this(titles, titles.size());
  }

  /** Creates a table in which every column except the first holds right-aligned numbers. */
  public static TextTable ofNumbers(List<String> titles) {
    return new TextTable(titles, 1);
  }

  /** Adds a row with at most as many cells as there are titles. */
  public void add(Object... cells) {
    addRow(Arrays.asList(cells));
  }

  /** Adds a row like {@link #add}, taking the cells from a list. */
  public void addRow(List<?> cells) {
    rows.add(cells.stream().map(cell -> PrintableText.of(String.valueOf(cell))).toList());
  }

  /** Returns the lines of the table, without trailing spaces. */
  public List<String> lines() {
    int[] widths = new int[rows.getFirst().size()];
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    return rows.stream().map(row -> line(row, widths)).toList();
  }

  private String line(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size(); i++) {
      String cell = row.get(i);
      line.append(i < firstRightAligned ? left(cell, widths[i]) : right(cell, widths[i]))
          .append(GAP);
    }
    return line.toString().stripTrailing();
  }

  /** Left-aligns text in a column of the given width. Longer text is not truncated. */
  public static String left(String text, int width) {
    return text + padding(text, width);
  }

  /** Right-aligns text in a column of the given width. Longer text is not truncated. */
  public static String right(String text, int width) {
    return padding(text, width) + text;
  }

  private static String padding(String text, int width) {
    return " ".repeat(Math.max(0, width - text.length()));
  }
}
