// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.cli.support.Quantity;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Anchor;
import dev.hearsay.testkit.lab.simulate.plot.Svg.Point;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import java.util.ArrayList;
import java.util.List;

/** Plots one run. */
public final class RunPlot {
  private static final double WIDTH = Panel.LEFT + Panel.WIDTH + 30;
  private static final double HEAD = 50;
  private static final double LINE = 18;
  private static final int MAX_LINE_LENGTH = 125;
  private static final double GAP = 20;

  private RunPlot() {}

  /**
   * Returns the plot as an SVG document. Identical runs produce identical documents.
   *
   * @param pushed a recorder that was listening during the run
   */
  public static String of(ScenarioReport report, PushedDeliveries pushed) {
    Svg svg = new Svg();
    ScenarioSettings settings = report.settings();
    String orgs = Quantity.of(settings.size().orgs(), "organization");
    String title =
        "%s nodes of %s, seed %s".formatted(settings.size().nodes(), orgs, settings.seed());
    svg.text("title", new Point(Panel.LEFT, 30), Anchor.START, title);
    double top = HEAD;
    for (String line : lines(settings.command())) {
      svg.text("faint", new Point(Panel.LEFT, top), Anchor.START, line);
      top += LINE;
    }
    new DisseminationPanel(svg, top, report.blocks().propagations(), pushed).draw();
    MembershipPanel membership =
        new MembershipPanel(svg, top + DisseminationPanel.HEIGHT + GAP, report);
    membership.draw();
    return svg.document(title, WIDTH, top + DisseminationPanel.HEIGHT + GAP + membership.height());
  }

  /** Wraps a long command at spaces and at the commas between fault names. */
  private static List<String> lines(String command) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : command.split("(?<=[ ,])", -1)) {
      if (line.length() + word.length() > MAX_LINE_LENGTH) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
