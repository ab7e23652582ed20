// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.testkit.lab.simulate.plot.Svg.Anchor;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Point;

/** A single-row legend that explains a panel's styles. */
final class Legend {
  private static final double SAMPLE = 26;
  private static final double LETTER = 6.6;
  private static final double GAP = 26;

  private final Svg svg;
  private final double y;
  private double x = Panel.LEFT;

  /** Creates a legend at the given vertical position. */
  Legend(Svg svg, double y) {
    this.svg = svg;
    this.y = y;
  }

  Legend line(String style, String meaning) {
    svg.line(style, new Point(x, y - 4), new Point(x + SAMPLE, y - 4));
    return named(meaning);
  }

  Legend area(String style, String meaning) {
    svg.rectangle(style, new Point(x, y - 10), SAMPLE, 12);
    return named(meaning);
  }

  private Legend named(String meaning) {
    svg.text("faint", new Point(x + SAMPLE + 6, y), Anchor.START, meaning);
    x += SAMPLE + GAP + LETTER * meaning.length();
    return this;
  }
}
