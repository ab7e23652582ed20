// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

@Tag("slow")
class RunPlotTest {

  private static final Run RUN =
      run(
          ScenarioSettings.of(4, 6)
              .withDuration(Duration.ofMinutes(5))
              .withBlocks(new Blocks(5, 10))
              .withFaults(new Faults(List.of(FaultKind.CRASH, FaultKind.PARTITION), 4)));

  private static final ScenarioReport REPORT = RUN.report();

  private record Run(ScenarioReport report, PushedDeliveries pushed) {
    String plot() {
      return RunPlot.of(report, pushed);
    }
  }

  private static Run run(ScenarioSettings settings) {
    Scenario scenario = new Scenario(settings, new ProtobufCodec());
    PushedDeliveries pushed = new PushedDeliveries(scenario.simulation());
    scenario.simulation().listen(pushed);
    return new Run(scenario.run(), pushed);
  }

  private static List<Element> elements(String svg, String tag, String style) throws Exception {
    Document document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(svg)));
    NodeList all = document.getElementsByTagName(tag);
    List<Element> found = new ArrayList<>();
    for (int i = 0; i < all.getLength(); i++) {
      if (all.item(i) instanceof Element element && element.getAttribute("class").equals(style)) {
        found.add(element);
      }
    }
    return found;
  }

  private static List<String> texts(String svg) throws Exception {
    List<String> texts = new ArrayList<>();
    for (String style : List.of("title", "heading", "faint")) {
      elements(svg, "text", style).forEach(element -> texts.add(element.getTextContent()));
    }
    return texts;
  }

  @Test
  void drawsEveryBlockAndEveryFault() throws Exception {
    String svg = RUN.plot();

    int inLegend = 1;
    assertThat(elements(svg, "path", "thin")).hasSize(2 * 5 + inLegend);
    assertThat(elements(svg, "path", "line")).hasSize(2 + 2 * inLegend);
    assertThat(elements(svg, "rect", "fault")).hasSize(4);
    assertThat(elements(svg, "rect", "bar")).hasSize(4 + inLegend);
  }

  @Test
  void labelsAxesAndFaults() throws Exception {
    List<String> texts = texts(RUN.plot());

    assertThat(texts)
        .contains("6 nodes of 2 organizations, seed 4", "0%", "100%", "100 ms", "1 min", "5 min")
        .contains("virtual time since the start");
    for (Fault fault : REPORT.schedule().faults()) {
      assertThat(texts)
          .anyMatch(text -> text.startsWith(fault.kind() + " " + fault.nodes().getFirst()));
    }
  }

  @Test
  void allLinesAreInsideThePanel() throws Exception {
    String svg = RUN.plot();

    for (Element path : elements(svg, "path", "thin")) {
      for (String point : path.getAttribute("d").substring(1).split("L", -1)) {
        String[] place = point.split(" ", -1);
        assertThat(Double.parseDouble(place[0])).isBetween(Panel.LEFT, Panel.LEFT + Panel.WIDTH);
        assertThat(Double.parseDouble(place[1])).isPositive();
      }
    }
  }

  @Test
  void longCommandIsBrokenIntoLines() throws Exception {
    Faults everything = new Faults(Collections.nCopies(30, FaultKind.PARTITION), 1);

    List<String> texts = texts(run(REPORT.settings().withFaults(everything)).plot());

    assertThat(texts).allMatch(text -> text.length() <= 125);
    assertThat(String.join("", texts)).contains(REPORT.settings().withFaults(everything).command());
  }

  /** With Fabric's push some nodes get no copy, and pull the block later. */
  @Test
  void blocksByPushAloneEndBelowAllBlocks() throws Exception {
    String svg =
        run(ScenarioSettings.of(1, 40)
                .withSize(new Size(40, 1, 0, 0))
                .withDuration(Duration.ofSeconds(20))
                .withBlocks(new Blocks(1, 10))
                .withNodes(new Nodes(FabricPush.NAME, 1, false)))
            .plot();

    double top = heightAtTheEnd(elements(svg, "path", "line").get(1));
    double pushed = heightAtTheEnd(elements(svg, "path", "pushed").get(1));
    assertThat(pushed - top).isBetween(0.01 * Panel.HEIGHT, 0.2 * Panel.HEIGHT);
  }

  private static double heightAtTheEnd(Element path) {
    String points = path.getAttribute("d");
    return Double.parseDouble(points.substring(points.lastIndexOf(' ') + 1));
  }

  @Test
  void plotsARunWithoutBlocks() throws Exception {
    ScenarioSettings silent =
        ScenarioSettings.of(4, 4).withDuration(Duration.ofMinutes(1)).withBlocks(new Blocks(0, 0));

    assertThat(texts(run(silent).plot())).contains("no block was published");
  }

  @Test
  void equalReportsGiveEqualPlots() {
    assertThat(run(REPORT.settings()).plot()).isEqualTo(RUN.plot());
  }
}
