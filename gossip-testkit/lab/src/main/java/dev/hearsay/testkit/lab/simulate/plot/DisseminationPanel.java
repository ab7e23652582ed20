// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.testkit.lab.simulate.plot.Svg.Anchor;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Point;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import java.util.ArrayList;
import java.util.List;

/**
 * Plots the fraction of nodes that have a block as a function of the time since the block was
 * published.
 */
final class DisseminationPanel {
  /** The height, including the heading and labels. */
  static final double HEIGHT = 50 + Panel.HEIGHT + 60;

  private static final int MAX_LINES = 300;
  private static final int STEPS = 240;

  private final Svg svg;
  private final BlockCoverage coverage;
  private final BlockCoverage pushed;
  private final TimeScale time;
  private final Panel panel;

  DisseminationPanel(
      Svg svg, double top, List<Propagation> propagations, PushedDeliveries pushedDeliveries) {
    this.svg = svg;
    this.coverage = new BlockCoverage(propagations);
    this.pushed = new BlockCoverage(propagations.stream().map(pushedDeliveries::only).toList());
    this.time = TimeScale.between(coverage.shortest(), coverage.longest());
    this.panel = new Panel(svg, top + 50, time);
  }

  void draw() {
    double top = panel.top() - 50;
    svg.text(
        "heading",
        new Point(Panel.LEFT, top + 10),
        Anchor.START,
        "Dissemination: nodes in an organization that have a block");
    if (coverage.count() == 0) {
      panel.drawNothing("no block was published");
      return;
    }
    new Legend(svg, top + 34)
        .line("line", "median of all blocks")
        .line("pushed", "by push alone")
        .area("band", "10th to 90th percentile")
        .line("thin", "each block in each organization" + (isCrowded() ? " (omitted)" : ""));
    panel.drawAxes(
        "time since publication in the organization"
            + (time instanceof TimeScale.Logarithmic ? " (logarithmic)" : ""));
    if (!isCrowded()) {
      drawEach();
    }
    drawQuantiles();
  }

  private boolean isCrowded() {
    return coverage.count() > MAX_LINES;
  }

  private void drawEach() {
    for (int block = 0; block < coverage.count(); block++) {
      List<Point> points = new ArrayList<>(List.of(panel.at(0, 0)));
      double[] arrivals = coverage.arrivals(block);
      for (int i = 0; i < arrivals.length; i++) {
        points.add(panel.at(arrivals[i], coverage.share(block, i)));
        points.add(panel.at(arrivals[i], coverage.share(block, i + 1)));
      }
      points.add(panel.at(Double.MAX_VALUE, coverage.share(block, arrivals.length)));
      svg.path("thin", points, false);
    }
  }

  private void drawQuantiles() {
    List<Point> low = new ArrayList<>();
    List<Point> middle = new ArrayList<>();
    List<Point> high = new ArrayList<>();
    List<Point> middleOfPushed = new ArrayList<>();
    for (int i = 0; i <= STEPS; i++) {
      double millis = time.millisAt((double) i / STEPS);
      double[] sorted = coverage.at(millis);
      low.add(panel.at(millis, quantile(sorted, 0.1)));
      middle.add(panel.at(millis, quantile(sorted, 0.5)));
      high.add(panel.at(millis, quantile(sorted, 0.9)));
      middleOfPushed.add(panel.at(millis, quantile(pushed.at(millis), 0.5)));
    }
    List<Point> band = new ArrayList<>(low);
    band.addAll(high.reversed());
    svg.path("band", band, true);
    svg.path("line", middle, false);
    svg.path("pushed", middleOfPushed, false);
  }

  private static double quantile(double[] sorted, double part) {
    return sorted[(int) Math.round(part * (sorted.length - 1))];
  }
}
