// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.testkit.lab.simulate.plot.Svg.Anchor;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Point;

/**
 * A plot area with time on the horizontal axis and values from 0 to 100% on the vertical axis.
 *
 * @param svg the document to draw in
 * @param top the position of the top edge
 * @param time the scale of the horizontal axis
 */
record Panel(Svg svg, double top, TimeScale time) {
  static final double LEFT = 70;
  static final double WIDTH = 850;
  static final double HEIGHT = 260;

  private static final int STEP_PERCENT = 25;
  private static final double FULL_PERCENT = 100;

  /** Returns the point for a fraction at a given time. */
  Point at(double millis, double share) {
    return new Point(x(millis), top + HEIGHT * (1 - Math.clamp(share, 0, 1)));
  }

  double x(double millis) {
    return LEFT + WIDTH * time.place(millis);
  }

  double bottom() {
    return top + HEIGHT;
  }

  /** Draws the grid, axes and labels. */
  void drawAxes(String timeName) {
    for (int percent = 0; percent <= FULL_PERCENT; percent += STEP_PERCENT) {
      double y = top + HEIGHT * (1 - percent / FULL_PERCENT);
      svg.line("grid", new Point(LEFT, y), new Point(LEFT + WIDTH, y));
      svg.text("faint", new Point(LEFT - 8, y + 4), Anchor.END, percent + "%");
    }
    for (TimeScale.Tick tick : time.ticks()) {
      double x = x(tick.millis());
      svg.line("grid", new Point(x, top), new Point(x, bottom()));
      svg.text("faint", new Point(x, bottom() + 18), Anchor.MIDDLE, tick.name());
    }
    svg.line("axis", new Point(LEFT, bottom()), new Point(LEFT + WIDTH, bottom()));
    svg.text("faint", new Point(LEFT + WIDTH / 2, bottom() + 38), Anchor.MIDDLE, timeName);
  }

  /** Shows one line of text instead of a plot. */
  void drawNothing(String why) {
    svg.text("faint", new Point(LEFT + WIDTH / 2, top + HEIGHT / 2), Anchor.MIDDLE, why);
  }
}
