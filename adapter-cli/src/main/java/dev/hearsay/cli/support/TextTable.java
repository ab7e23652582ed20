// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.log.PrintableText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A table of text whose columns are as wide as their content. Cells may have text of others: what
 * is not printable is replaced.
 */
public final class TextTable {
  private static final String GAP = "  ";

  private final List<List<String>> rows = new ArrayList<>();

  /** This column and those behind it end at the right; the others begin at the left. */
  private final int firstNumber;

  private TextTable(List<String> titles, int firstNumber) {
    this.firstNumber = firstNumber;
    addRow(titles);
  }

  /** A table with only its first row. */
  public TextTable(String... titles) {
    this(List.of(titles));
  }

  /** A table with only its first row. */
  public TextTable(List<String> titles) {
    this(titles, titles.size());
  }

  /** Likewise, but all columns except the first one have numbers, which end at the right. */
  public static TextTable ofNumbers(List<String> titles) {
    return new TextTable(titles, 1);
  }

  /** Adds a row with at most as many cells as there are titles. */
  public void add(Object... cells) {
    addRow(Arrays.asList(cells));
  }

  /** Like {@link #add}. */
  public void addRow(List<?> cells) {
    rows.add(cells.stream().map(cell -> PrintableText.of(String.valueOf(cell))).toList());
  }

  /** The lines of the table, without spaces at their ends. */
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
      line.append(i < firstNumber ? left(cell, widths[i]) : right(cell, widths[i])).append(GAP);
    }
    return line.toString().stripTrailing();
  }

  /** Text at the left of a column of this width; longer text is not cut. */
  public static String left(String text, int width) {
    return text + padding(text, width);
  }

  /** Text at the right of a column of this width; longer text is not cut. */
  public static String right(String text, int width) {
    return padding(text, width) + text;
  }

  private static String padding(String text, int width) {
    return " ".repeat(Math.max(0, width - text.length()));
  }
}
