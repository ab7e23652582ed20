// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The figures in {@code README.md}. */
class ReadmeTest {
  private static final HowToPage README = HowToPage.of("../../README.md");
  private static final HowToPage MEASUREMENTS = HowToPage.of("../measurements.md");

  /** The cells at the end of a row, which hold one figure for each contender. */
  private static final Pattern FIGURES = Pattern.compile("(?m)(?:\\| \\d[^|\\n]*){3,}\\|$");

  @Test
  void allFiguresAreThoseOfTheMeasurements() {
    assertThat(figuresOf(README)).isNotEmpty().isSubsetOf(figuresOf(MEASUREMENTS));
  }

  private static List<String> figuresOf(HowToPage page) {
    return FIGURES.matcher(page.text()).results().map(row -> row.group()).toList();
  }
}
