// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.report.NodeSummary;
import dev.hearsay.testkit.contracts.GossipEvents;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.Node;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.State;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DemoTableTest {
  private static final String STATUS = "all nodes know each other";
  private static final DemoSnapshot THREE =
      new DemoSnapshot(
          Duration.ofSeconds(75),
          List.of(
              running(1, "peer0.org1", "Org1MSP", List.of(2), List.of(3)),
              running(2, "peer1.org1", "Org1MSP", List.of(1), List.of()),
              new Node(
                  "peer0.org2", new OrgId("Org2MSP"), GossipEvents.peer(3), new State.Stopped())));

  @Test
  void rendersARowAndAColumnForEveryNode() {
    assertThat(render(100, 24, THREE))
        .containsExactly(
            "hearsay demo   2 of 3 nodes running, 2 organizations   up 01:15",
            "",
            "   node         1 2 3  alive dead links   msg/s height     ms      up",
            " 1 peer0.org1   - ● ✗      1    1     2    12.5     21    7.3   01:05",
            " 2 peer1.org1   ● - ·      1    0     2    12.5     21      -   01:05",
            " 3 peer0.org2   stopped",
            "",
            "● alive   ✗ dead   · unknown: how each row's node sees node 1, 2, ...",
            "kill NAME   start NAME   pause NAME   publish   help   q",
            STATUS);
  }

  @Test
  void largeNumbersHaveNoDecimalPlaces() {
    assertThat(DemoTable.rounded(18_984.4)).isEqualTo("18984");
    assertThat(DemoTable.rounded(999.94)).isEqualTo("999.9");
    assertThat(DemoTable.rounded(Double.NaN)).isEqualTo("-");
  }

  @Test
  void asciiTerminalGetsAsciiSymbols() {
    assertThat(Symbols.in(StandardCharsets.US_ASCII)).isEqualTo(Symbols.ASCII);
    assertThat(Symbols.in(StandardCharsets.UTF_8)).isEqualTo(Symbols.UNICODE);
    assertThat(
            new DemoTable(new WindowSize(100, 24), Symbols.ASCII)
                .render(THREE, List.of(), STATUS, List.of()))
        .contains(" 1 peer0.org1   - o X      1    1     2    12.5     21    7.3   01:05");
  }

  @Test
  void matrixThatDoesNotFitIsReplacedByItsSums() {
    List<String> lines = render(80, 100, manyNodes(50));

    assertThat(lines).contains(" 50 node49       49    0     2    12.5     21    7.3   01:05");
    assertThat(lines).contains("too many nodes for the matrix");
  }

  @Test
  void narrowWindowShowsTheMatrixInsteadOfLessImportantColumns() {
    assertThat(render(72, 24, manyNodes(10)))
        .contains(
            "    node        1  2  3  4  5  6  7  8  9 10  alive dead height     ms",
            "  1 node0       -  ●  ●  ●  ●  ●  ●  ●  ●  ●      9    0     21    7.3");
  }

  @Test
  void everythingFitsAnyWindow() {
    List<String> response = Collections.nCopies(12, "a response of several words ".repeat(4));
    for (int columns = 1; columns < 120; columns++) {
      for (int rows = 2; rows < 40; rows++) {
        DemoTable table = new DemoTable(new WindowSize(columns, rows), Symbols.UNICODE);
        int width = columns;
        assertThat(table.render(manyNodes(10), List.of(), STATUS, response))
            .hasSizeLessThan(rows)
            .allMatch(line -> line.length() <= width);
      }
    }
  }

  @Test
  void sixNodesAndTheHelpFitTheUsualWindow() {
    List<String> help =
        Stream.of(Prompt.HELP, DemoTable.explanation(Symbols.UNICODE))
            .flatMap(List::stream)
            .toList();

    List<String> lines =
        new DemoTable(WindowSize.DEFAULT, Symbols.UNICODE)
            .render(manyNodes(6), List.of("live map at http://127.0.0.1:8080/"), STATUS, help);

    assertThat(lines)
        .hasSizeLessThan(24)
        .anyMatch(line -> line.startsWith(" 6 node5"))
        .containsSubsequence(STATUS, "")
        .containsSubsequence(Prompt.HELP)
        .noneMatch(line -> line.contains("more; enlarge the window"));
    assertThat(String.join(" ", lines))
        .contains("● alive   ✗ dead   · unknown", "height: blocks in its ledger");
  }

  @Test
  void keptLineStaysInAnyWindow() {
    List<String> response = Collections.nCopies(12, "a response");
    for (int rows = 6; rows < 40; rows++) {
      assertThat(
              new DemoTable(new WindowSize(40, rows), Symbols.UNICODE)
                  .render(manyNodes(10), List.of("live map at http://x/"), STATUS, response))
          .hasSizeLessThan(rows)
          .contains("live map at http://x/", STATUS);
    }
  }

  @Test
  void pausedNodeShowsNothingElse() {
    Node paused =
        new Node("peer0.org2", new OrgId("Org2MSP"), GossipEvents.peer(3), new State.Paused());

    assertThat(render(100, 24, new DemoSnapshot(Duration.ZERO, List.of(paused))))
        .contains(" 1 peer0.org2   paused")
        .first()
        .asString()
        .contains("0 of 1 node running");
  }

  @Test
  void longStatusIsContinuedInTheNextLine() {
    String status = "all nodes know each other; formed in 0.92 s; 20 blocks, 100 of 100 deliveries";

    assertThat(
            new DemoTable(new WindowSize(72, 24), Symbols.UNICODE)
                .render(THREE, List.of(), status, List.of()))
        .endsWith(
            "all nodes know each other; formed in 0.92 s;", "20 blocks, 100 of 100 deliveries");
  }

  @Test
  void nodesThatDoNotFitAreCounted() {
    assertThat(render(80, 12, manyNodes(50))).contains("... 44 more; enlarge the window");
  }

  @Test
  void uptimeIncludesHours() {
    DemoSnapshot old = new DemoSnapshot(Duration.ofSeconds(3_661), THREE.nodes());

    assertThat(render(100, 24, old).getFirst()).endsWith("up 1:01:01");
  }

  private static List<String> render(int columns, int rows, DemoSnapshot snapshot) {
    return new DemoTable(new WindowSize(columns, rows), Symbols.UNICODE)
        .render(snapshot, List.of(), STATUS, List.of());
  }

  private static DemoSnapshot manyNodes(int count) {
    List<Node> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int self = i;
      List<Integer> others = IntStream.range(0, count).filter(j -> j != self).boxed().toList();
      nodes.add(running(i, "node" + i, "Org1MSP", others, List.of()));
    }
    return new DemoSnapshot(Duration.ZERO, nodes);
  }

  /**
   * A node that runs.
   *
   * @param alive the numbers of the members that it sees alive
   * @param dead those of the dead ones
   */
  private static Node running(
      int number, String name, String org, List<Integer> alive, List<Integer> dead) {
    NodeSummary summary =
        new NodeSummary(
            GossipEvents.peer(number),
            peers(alive),
            peers(dead),
            2,
            Map.of(LocalNetwork.CHANNEL, 21L));
    double latest = name.equals("peer1.org1") ? Double.NaN : 7.25;
    return new Node(
        name,
        new OrgId(org),
        GossipEvents.peer(number),
        new State.Running(summary, Duration.ofSeconds(65), 12.5, latest));
  }

  private static Set<PkiId> peers(List<Integer> numbers) {
    return numbers.stream().map(GossipEvents::peer).collect(Collectors.toSet());
  }
}
