// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.testkit.lab.simulate.plot.FaultLanes.Named;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Anchor;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Point;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioReport.MembershipSample;
import java.util.ArrayList;
import java.util.List;

/**
 * Plots the fraction of node pairs that know each other as a function of time. The plot also shows
 * the faults.
 */
final class MembershipPanel {
  private static final double HEAD = 50;
  private static final double FOOT = 60;

  private final Svg svg;
  private final double top;
  private final ScenarioReport report;
  private final Panel panel;
  private final FaultLanes lanes;

  MembershipPanel(Svg svg, double top, ScenarioReport report) {
    this.svg = svg;
    this.top = top;
    this.report = report;
    double end = Math.max(1, TimeScale.millis(report.run().simulated()));
    TimeScale time = new TimeScale.Linear(end);
    this.lanes = new FaultLanes(report.schedule(), report.members().formed(), time);
    this.panel = new Panel(svg, top + HEAD + lanes.height(), time);
  }

  /** Returns the height, including the heading and labels. */
  double height() {
    return HEAD + lanes.height() + Panel.HEIGHT + FOOT;
  }

  void draw() {
    svg.text(
        "heading",
        new Point(Panel.LEFT, top + 10),
        Anchor.START,
        "Membership: pairs of running nodes in which the first sees the second as alive");
    Legend legend = new Legend(svg, top + 34).line("line", "share of all expected pairs");
    if (!lanes.all().isEmpty()) {
      legend.area("bar", "fault");
    }
    lanes.all().forEach(this::shade);
    panel.drawAxes("virtual time since the start");
    lanes.all().stream().filter(Named::hasLane).forEach(this::name);
    svg.path("line", curve(), false);
  }

  private void shade(Named fault) {
    double left = panel.x(fault.begin());
    double width = Math.max(1, panel.x(fault.end()) - left);
    svg.rectangle("fault", new Point(left, panel.top()), width, Panel.HEIGHT);
  }

  private void name(Named fault) {
    double y = top + HEAD + fault.lane() * FaultLanes.LANE_HEIGHT;
    double left = panel.x(fault.begin());
    double width = Math.max(1, panel.x(fault.end()) - left);
    svg.rectangle("bar", new Point(left, y + 12), width, 3);
    if (FaultLanes.overflowsRight(left, fault.name())) {
      Point right = new Point(Panel.LEFT + Panel.WIDTH, y + 10);
      svg.text("faint", right, Anchor.END, fault.name());
    } else {
      svg.text("faint", new Point(left, y + 10), Anchor.START, fault.name());
    }
  }

  private List<Point> curve() {
    List<Point> points = new ArrayList<>();
    double share = 0;
    for (MembershipSample moment : report.members().timeline()) {
      double millis = TimeScale.millis(moment.at());
      points.add(panel.at(millis, share));
      share = moment.entitled() == 0 ? 1 : (double) moment.known() / moment.entitled();
      points.add(panel.at(millis, share));
    }
    points.add(panel.at(Double.MAX_VALUE, share));
    return points;
  }
}
