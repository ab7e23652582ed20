// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static dev.hearsay.testkit.map.SampleNetwork.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithChromium
@Tag("slow")
class SimulationMapTest {
  private static Chromium page;
  private SampleServer server;

  @BeforeAll
  static void startBrowser() throws IOException {
    page = new Chromium();
    page.prefer("prefers-reduced-motion", "reduce");
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    page.close();
  }

  /** A simulation of ten seconds: a block, a partition, a node that is killed, another block. */
  @BeforeEach
  void openSimulation() throws IOException {
    SampleNetwork network = SampleNetwork.simulation(6, 2);
    network.at(0).form().at(2_000).publish(5);
    network.at(4_000).fault("partition", 6_000, List.of(0, 2));
    network.at(5_000).considerDead(0, 3);
    network.at(7_000).stop(5);
    network.at(8_500).event(0, "heartbeat", Map.of("author", id(0), "heartbeat", 7));
    Map<String, Object> received = Map.of("author", id(0), "heartbeat", 7, "from", id(0));
    network.at(8_508).event(1, "heartbeat", received);
    network.at(9_000).publish(6).at(10_000);
    server = new SampleServer();
    server.show(network);
    page.open(server.address());
    page.awaitText("connection", "Simulation");
  }

  @AfterEach
  void stopServer() {
    assertThat(page.exceptions()).isEmpty();
    server.close();
  }

  private static void seek(int millis) {
    page.evaluate(
        "{ const time = document.getElementById('time'); time.value = %s;".formatted(millis)
            + " time.dispatchEvent(new Event('input')); }");
    page.awaitText(
        "clock", String.format(Locale.ROOT, "%s.%02d s of", millis / 1_000, millis / 10 % 100));
  }

  @Test
  void theStateIsThatOfTheChosenTime() {
    seek(1_000);
    page.awaitText("viewer-text", "6 running");
    page.awaitText("disagreements", "none");
    seek(5_500);
    page.awaitText("disagreements", "peer1.org2: dead according to peer0.org1; alive according to");
    seek(8_000);
    page.awaitText("viewer-text", "5 running, 1 stopped");
    seek(10_000);
    page.awaitText("block", "Block 6 of mychannel: 5 of 5");
  }

  @Test
  void restartedServerReplacesTheRun() {
    server.fail();
    page.awaitText("connection", "Connection lost");

    SampleNetwork other = SampleNetwork.simulation(4, 2);
    other.at(0).form().at(3_000);
    server.show(other);

    page.awaitText("clock", "of 3.00 s");
    page.awaitText("viewer-text", "4 running");
  }

  @Test
  void timeInTheUrlHasAnyUnitOrIsSaidToBeWrong() {
    page.evaluate("location.hash = '#time=0.1m500ms'");
    page.awaitText("clock", "6.50 s of");

    page.evaluate("location.hash = '#time=2m'");
    page.awaitText("problem", "The recording ends at 10.0 s, before 2m.");
    assertThat(page.evaluate("location.hash")).isEqualTo("#time=2m");
    seek(3_000);
    await().atMost(Duration.ofMinutes(3)).until(() -> page.text("problem").isEmpty());

    page.evaluate("location.hash = '#time=soon'");
    page.awaitText("problem", "\"soon\" is not a time");
  }

  @Test
  void urlHasTheTimeOnlyWhilePausedAndAddsNoHistoryEntry() {
    Object entries = page.evaluate("history.length");

    seek(5_500);
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> "#time=5.5s".equals(page.evaluate("location.hash")));
    page.evaluate("speed.value = '0.01'; forwards.click()");
    await().atMost(Duration.ofMinutes(3)).until(() -> "".equals(page.evaluate("location.hash")));

    assertThat(page.evaluate("history.length")).isEqualTo(entries);
  }

  @Test
  void sidesOfALargePartitionMoveTogetherAndTheirNamesAreSorted() {
    SampleNetwork large = SampleNetwork.simulation(24, 1);
    large.at(0).form().at(1_000).fault("partition", 6_000, List.of(20, 3, 11)).at(8_000);
    server.show(large);
    page.awaitText("clock", "of 8.00 s");

    seek(2_000);

    page.awaitText("current-faults", "peer3.org1, peer11.org1, peer20.org1");
    String lastNames = "[...nodes.rows].slice(-3).map((row) => row.cells[0].textContent).join()";
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> "peer3.org1,peer11.org1,peer20.org1".equals(page.evaluate(lastNames)));
  }

  @Test
  void goingBackRestoresTheEarlierState() {
    seek(3_000);
    page.awaitText("block", "Block 5");
    String earlier = page.text("knowledge");
    seek(10_000);
    page.awaitText("block", "Block 6");
    assertThat(page.text("knowledge")).isNotEqualTo(earlier);

    seek(3_000);
    page.awaitText("block", "Block 5");
    assertThat(page.text("knowledge")).isEqualTo(earlier);
  }

  @Test
  void faultsAreShownWhileTheyLast() {
    seek(3_900);
    assertThat(page.text("current-faults")).isEmpty();
    seek(4_100);
    assertThat(page.text("current-faults"))
        .isEqualTo("partition of peer0.org1, peer1.org1 until 6.00 s");
    seek(6_000);
    assertThat(page.text("current-faults")).isEmpty();
    assertThat(page.evaluate("document.getElementById('faults').children.length")).isEqualTo(1);
  }

  @Test
  void theLegendAndTheChartDescribeWhatIsDrawn() {
    seek(2_004);
    page.awaitText("legend", "does not have the block");
    seek(4_100);
    page.awaitText("legend", "partition");
    assertThat(page.text("legend"))
        .contains("has the block", "first copy")
        .doesNotContain("does not have");
    seek(10_000);
    page.awaitText("chart", "Block 6: 5 of 5");
    assertThat(page.text("chart")).contains("Block 5: 6 of 6");
    assertThat(page.text("legend")).contains("stopped or dead").doesNotContain("partition");
  }

  @Test
  void aGrowingTimelineForgetsItsOldestEventsButNotTheirEffects() {
    Object result =
        page.evaluate(
            """
            (async () => {
              const { Timeline } = await import('/map/timeline.js');
              const { stateOf } = await import('/map/state.js');
              const timeline = new Timeline(stateOf({ nodes: [], views: [] }), [], 10);
              timeline.append([{ type: 'started', node: 'a', name: 'first', millis: 0 }]);
              for (let millis = 1; millis <= 1000; millis++) {
                timeline.append([{ type: 'height', node: 'a', channel: 'c', height: millis, millis }]);
                timeline.seek(millis);
              }
              const state = timeline.seek(700);
              return [timeline.begin > 500, state.nodes.get('a').name, state.views.get('a').heights.get('c')];
            })()
            """);

    assertThat(result).isEqualTo(List.of(true, "first", 700));
  }

  @Test
  void theSimulationPlaysForwardsToItsEndAndBackToItsBegin() {
    page.evaluate("document.getElementById('speed').value = '100'");
    page.evaluate("document.getElementById('forwards').click()");
    page.awaitText("clock", "10.00 s of 10.00 s");
    page.awaitText("forwards", "Play");
    page.awaitText("viewer-text", "5 running, 1 stopped");

    page.evaluate("document.getElementById('backwards').click()");
    page.awaitText("clock", "0.00 s of 10.00 s");
    page.awaitText("backwards", "Back");
  }

  @Test
  void keysMoveTheTimeAndTheButtonsGoFromEventToEvent() {
    seek(5_000);
    page.evaluate("document.getElementById('time').focus()");
    page.press("ArrowRight");
    page.awaitText("clock", "5.10 s of");
    page.press("ArrowLeft");
    page.awaitText("clock", "5.00 s of");

    page.evaluate("document.getElementById('next').click()");
    page.awaitText("clock", "7.00 s of");
    page.evaluate("document.getElementById('previous').click()");
    page.awaitText("clock", "5.00 s of");
  }

  @Test
  void theAddressNamesTheMomentAndTheChannel() {
    page.evaluate("location.hash = '#time=5.5s'");
    page.awaitText("clock", "5.50 s of");
    page.awaitText("forwards", "Play");

    page.evaluate("location.hash = '#time=9.5s&channel=heartbeats+of+peer0.org1'");
    page.awaitText("clock", "9.50 s of");
    page.awaitText("block", "Heartbeat 7 of peer0.org1: 2 of 5 nodes have it, the slowest after 8");
  }

  /** What a page does with a block: see {@code spread.js}. */
  private static @Nullable Object spread(String steps) {
    return page.evaluate(
        """
        (async () => {
          const { Spread } = await import('/map/spread.js');
          const spread = new Spread();
          const block = (number, arrivals) => ({ channel: 'c', number, arrivals: new Map(arrivals) });
          const state = (...blocks) => ({
            views: new Map([['a'], ['b'], ['c'], ['d'], ['e']]),
            paused: new Set(),
            blocks: new Map(blocks.map((one) => [`c/${one.number}`, one])),
          });
          %s
        })()
        """
            .formatted(steps));
  }

  @Test
  void aBlockIsDrawnInTheOrderOfItsDeliveries() {
    assertThat(
            spread(
                """
                const arrivals = [
                  ['a', { millis: 100 }],
                  ['e', { millis: 2000, from: 'a' }],
                  ['d', { millis: 160, from: 'b' }],
                  ['b', { millis: 120, from: 'a' }],
                  ['c', { millis: 130, from: 'a' }],
                ];
                const reached = [];
                for (let now = 0; now < 3000; now += 10) {
                  spread.update(state(block(1, arrivals)), 'c', now, true);
                  const there = ['a', 'b', 'c', 'd', 'e'].filter((id) => spread.progress(id, now) === 1);
                  if (there.length !== reached.at(-1)?.length) {
                    reached.push(there.join(''));
                  }
                }
                return reached;
                """))
        .isEqualTo(List.of("a", "abc", "abcd", "abcde"));
  }

  @Test
  void afterAJumpTheNewestBlockIsDrawnFromItsBegin() {
    assertThat(
            spread(
                """
                const first = block(1, [['a', { millis: 0 }], ['b', { millis: 10, from: 'a' }]]);
                const second = block(2, [['a', { millis: 5000 }], ['b', { millis: 5010, from: 'a' }]]);
                spread.update(state(first), 'c', 0, true);
                spread.update(state(first, second), 'c', 100, true);
                const before = spread.block.number;
                spread.jump();
                spread.update(state(first, second), 'c', 200, true);
                return [before, spread.block.number, spread.progress('b', 200)];
                """))
        .isEqualTo(List.of(1, 2, 0));
  }

  @Test
  void goingToAnyTimeAppliesAFewEventsOnly() {
    SampleNetwork large = SampleNetwork.simulation(100, 4);
    large.form();
    for (int block = 5; block < 105; block++) {
      large.at(block * 1_000L).publish(block);
    }
    server.show(large);

    Object mostEvents =
        page.evaluate(
            """
            (async () => {
              const { Timeline } = await import('/map/timeline.js');
              const { stateOf } = await import('/map/state.js');
              const read = async (path) => (await fetch(path)).json();
              const { events } = await read('/timeline');
              const timeline = new Timeline(stateOf(await read('/network')), events);
              timeline.seek(105000);
              let most = 0;
              for (const seconds of [50, 3, 99, 98, 20, 104, 1]) {
                const before = timeline.work;
                timeline.seek(seconds * 1000);
                most = Math.max(most, timeline.work - before);
              }
              return most;
            })()
            """);

    assertThat(large.events()).hasSizeGreaterThan(30_000);
    assertThat(mostEvents).asInstanceOf(InstanceOfAssertFactories.INTEGER).isBetween(1, 1_000);
  }
}
