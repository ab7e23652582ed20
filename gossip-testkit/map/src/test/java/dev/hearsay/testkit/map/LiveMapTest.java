// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static dev.hearsay.testkit.map.SampleNetwork.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithChromium
@Tag("slow")
class LiveMapTest {
  private static Chromium page;
  private final SampleNetwork network = SampleNetwork.live(6, 2);
  private SampleServer server;

  @BeforeAll
  static void startBrowser() throws IOException {
    page = new Chromium();
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    page.close();
  }

  @BeforeEach
  void startServer() throws IOException {
    server = new SampleServer();
    open(network);
  }

  private void open(SampleNetwork shown) {
    server.show(shown);
    page.open(server.address());
    page.awaitText("connection", "Live");
    page.awaitText("nodes", shown.name(0));
  }

  @AfterEach
  void stopServer() {
    assertThat(page.exceptions()).isEmpty();
    server.close();
  }

  /** Opens the view of a node with the button in the table. */
  private void choose(int node) {
    page.evaluate("document.querySelector('tr[data-id=\"" + id(node) + "\"] button').click()");
    page.awaitText("viewer-name", network.name(node));
  }

  /** Makes the first node discover a member that the map does not observe. */
  private void meet(String name, String organization) {
    server.send(
        network.event(
            0, "identity", Map.of("peer", id(99), "name", name, "organization", organization)));
    server.send(network.event(0, "alive", Map.of("peer", id(99))));
  }

  private String stateOf(int node) {
    return cell(node, 1);
  }

  private String cell(int node, int column) {
    return String.valueOf(
        page.evaluate(
            "document.querySelector('tr[data-id=\""
                + id(node)
                + "\"]').cells["
                + column
                + "].innerText"));
  }

  @Test
  void leaderAndItsOrdererAreShownUntilNoneSendsBlocks() {
    String channel = SampleNetwork.CHANNEL;
    server.send(
        network.event(0, "orderer", Map.of("channel", channel, "orderer", "orderer0:7050")));
    page.awaitText("nodes", "running, leader");
    assertThat(stateOf(0)).isEqualTo("running, leader");
    choose(0);
    page.awaitText("viewer-text", "receives blocks for " + channel + " from orderer orderer0:7050");

    server.send(network.event(0, "orderer", Map.of("channel", channel, "orderer", "")));
    await().atMost(Duration.ofMinutes(3)).until(() -> stateOf(0).equals("self"));
  }

  @Test
  void namesFromTheNetworkAreTextAndNotMarkup() {
    String name = "<img src=x onerror=alert(1)>";
    meet(name, "<b>Org</b>");

    page.awaitText("nodes", name);
    page.awaitText("organizations", "<b>Org</b>");
    assertThat(page.evaluate("document.querySelectorAll('img, b').length")).isEqualTo(0);
  }

  @Test
  void longNamesAreWholeInTheTableOfALaptopAndOfATelephone() {
    String name = "peer0.manufacturing.europe.example.com:7051";
    meet(name, "Org1MSP");
    page.awaitText("nodes", name);

    for (int width : new int[] {1280, 360}) {
      page.resize(width, 740);
      assertThat(
              page.evaluate(
                  """
                  [...document.querySelectorAll('#nodes button, #knowledge')].every((element) =>
                      element.scrollWidth <= element.clientWidth)
                  """))
          .isEqualTo(true);
    }
  }

  @Test
  void charactersThatReorderTextAreReplaced() {
    meet("a\u202Eb", "Org1MSP");

    page.awaitText("nodes", "a\uFFFDb");
  }

  @Test
  @Tag("smoke")
  void aKilledNodeIsDeadInTheViewsOfThoseWhoNoticedIt() {
    server.send(network.stop(3));
    server.send(network.considerDead(0, 3));
    page.awaitText(
        "disagreements",
        "peer1.org2: stopped, but alive according to peer0.org2, peer1.org1, peer2.org1,"
            + " peer2.org2");

    choose(0);
    assertThat(stateOf(3)).isEqualTo("dead: silent");
    choose(1);
    assertThat(stateOf(3)).isEqualTo("alive");
    page.evaluate("document.getElementById('leave').click()");
    page.awaitText("viewer-name", "All nodes");
    assertThat(stateOf(3)).isEqualTo("stopped");
  }

  @Test
  void aNodeThatEverybodyHasForgottenLeavesTheMap() {
    server.send(
        network.event(
            0, "alive", Map.of("peer", id(99), "endpoint", "localhost:7099", "reason", "new")));
    page.awaitText("viewer-text", "1 alive, 6 running");

    server.send(network.event(0, "forgotten", Map.of("peer", id(99), "reason", "expired")));
    server.send(network.stop(5));
    page.awaitText("viewer-text", "5 running, 1 stopped");
    assertThat(page.evaluate("document.getElementById('nodes').rows.length")).isEqualTo(6);
  }

  @Test
  void nodesOfWhichTheSameOnesThinkTheSameAreOneDisagreement() {
    for (int observer : List.of(0, 2, 4)) {
      for (int subject : List.of(1, 3, 5)) {
        server.send(network.considerDead(observer, subject));
        server.send(network.considerDead(subject, observer));
      }
    }

    page.awaitText(
        "disagreements",
        "peer0.org2, peer1.org2, peer2.org2: dead according to peer0.org1, peer1.org1, peer2.org1;"
            + " alive according to");
    page.awaitText(
        "disagreements",
        "peer0.org1, peer1.org1, peer2.org1: dead according to peer0.org2, peer1.org2, peer2.org2;"
            + " alive according to");
    assertThat(page.evaluate("document.getElementById('disagreements').children.length"))
        .isEqualTo(2);
  }

  @Test
  void theTableShowsHeightsAndTheTimeFromPublicationUntilANodeHadTheBlock() {
    network.at(500).publish(5).events().forEach(server::send);

    page.awaitText("block", "Block 5 of mychannel: 6 of 6 nodes have it, the slowest after 15 ms");
    assertThat(page.text("nodes")).contains("peer0.org2\trunning\t6\t+3 ms");
  }

  @Test
  void theTableSaysWhoSentABlockAndWhetherItWasPulled() {
    for (var route : Map.of(1, "pushed", 2, "pulled").entrySet()) {
      Map<String, Object> block =
          Map.of(
              "channel",
              SampleNetwork.CHANNEL,
              "block",
              5,
              "from",
              id(0),
              "route",
              route.getValue());
      server.send(network.event(route.getKey(), "block", block));
    }

    page.awaitText("block", "2 of 6");
    assertThat(cell(1, 3)).isEqualTo("from peer0.org1");
    assertThat(cell(2, 3)).isEqualTo("pulled from peer0.org1");
    assertThat(cell(3, 3)).isEmpty();
  }

  @Test
  void unusualRejectionsStandOutWithTheirCountSourceAndDetail() {
    reject("bad signature", id(1).substring(0, 60), false, 1);
    reject("stale alive", "", true, 1);
    reject("malformed message", "127.0.0.1", false, 1);
    reject("bad signature", id(1).substring(0, 60), false, 2);

    choose(0);

    page.awaitText("unusual", "2 times");
    assertThat(page.text("unusual").lines())
        .containsExactly(
            "bad signature from peer0.org2, 2 times",
            "<b>why</b>",
            "malformed message from 127.0.0.1, 1 time",
            "<b>why</b>");
    assertThat(page.text("routine")).isEqualTo("Routine, as on every healthy node: stale alive.");
  }

  private void reject(String reason, String source, boolean isUsual, int count) {
    Map<String, Object> fields =
        Map.of(
            "reason",
            reason,
            "source",
            source,
            "detail",
            "<b>why</b>",
            "usual",
            isUsual,
            "count",
            count);
    server.send(network.event(0, "rejection", fields));
  }

  @Test
  void suspendedServerIsSaidNotToRespond() {
    server.suspend(true);
    page.awaitText("connection", "does not respond");
    page.awaitText("viewer-text", "Last known state");

    server.suspend(false);
    page.awaitText("connection", "Live");
  }

  @Test
  void selectionOfANodeThatANewNetworkLacksBecomesTheOverview() {
    choose(5);

    server.show(SampleNetwork.live(4, 2));

    page.awaitText("viewer-text", "4 running");
    assertThat(page.text("viewer-name")).isEqualTo("All nodes");
  }

  @Test
  void viewOfANodeShowsOnlyItsOwnLinksAndHeights() {
    server.send(network.event(1, "link", Map.of("link", "one-sided", "peer", id(0))));
    server.send(network.event(0, "unlink", Map.of("link", "0-1", "peer", id(1))));
    server.send(network.considerDead(0, 1));

    choose(0);

    page.awaitText("nodes", "dead: silent");
    assertThat(page.text("links")).contains("is linked to").doesNotContain(network.name(1));
    assertThat(List.of(cell(0, 2), cell(2, 2), cell(2, 4))).containsExactly("5", "", "");
  }

  @Test
  void numberOnANodeOnlyGrowsWhileBlocksOvertakeTheAnimation() throws IOException {
    for (int block = 5; block < 12; block++) {
      network.publish(block);
    }
    server.replace(SampleNetwork.live(6, 2));

    Object numbers =
        page.evaluate(
            """
            (async () => {
              const { looksOf } = await import('/map/appearance.js');
              const { apply, stateOf } = await import('/map/state.js');
              const { Spread } = await import('/map/spread.js');
              const state = stateOf(await (await fetch('/network')).json());
              const scene = { state, channel: 'mychannel', spread: new Spread(), faulty: new Set() };
              const events = %s;
              const numbers = [];
              for (scene.now = 0; scene.now < 20000; scene.now += 50) {
                const block = 5 + scene.now / 1000;
                events.filter((event) => (event.block ?? event.height - 1) === block)
                    .forEach((event) => apply(state, event));
                scene.spread.update(state, scene.channel, scene.now, true);
                numbers.push(looksOf(scene, '%s').number);
              }
              return [numbers.every((number, i) => number >= (numbers[i - 1] ?? 0)), numbers.at(-1)];
            })()
            """
                .formatted(network.eventsAsJson(), id(5)));

    assertThat(numbers).isEqualTo(List.of(true, 11));
  }

  @Test
  void urlFollowsTheSelectionAndTheBackButtonUndoesIt() {
    choose(1);
    choose(2);
    assertThat(page.evaluate("location.hash")).isEqualTo("#node=" + network.name(2));

    page.evaluate("history.back()");
    page.awaitText("viewer-name", network.name(1));
    page.evaluate("history.back()");
    page.awaitText("viewer-name", "All nodes");
  }

  @Test
  void numberOnANodeIsItsLatestBlockWhileAnEarlierOneIsAnimated() throws IOException {
    network.publish(5).publish(6).publish(7);

    Object number =
        page.evaluate(
            """
            (async () => {
              const { looksOf } = await import('/map/appearance.js');
              const { apply, stateOf } = await import('/map/state.js');
              const state = stateOf(await (await fetch('/network')).json());
              %s.forEach((event) => apply(state, event));
              const spread = { block: state.blocks.get('mychannel/5'), progress: () => 0 };
              return looksOf({ state, channel: 'mychannel', spread, faulty: new Set() }, '%s').number;
            })()
            """
                .formatted(network.eventsAsJson(), id(5)));

    assertThat(number).isEqualTo(7);
  }

  @Test
  void heightsShowTheLatestBlockOfAQuietNetwork() {
    page.awaitText("block", "Block 4 of mychannel: 6 of 6 nodes have it");

    IntStream.range(0, 6).forEach(node -> server.send(network.stop(node)));

    page.awaitText("block", "Block 4 of mychannel: no node is reporting");
  }

  @Test
  void pausedNodeIsNotCalledRunning() {
    server.send(network.event(3, "paused", Map.of()));
    server.send(network.considerDead(0, 3));
    page.awaitText("nodes", "paused, 1 says dead");
    page.awaitText("viewer-text", "1 paused, 5 running");

    server.send(network.event(3, "resumed", Map.of()));

    page.awaitText("viewer-text", "6 running");
  }

  @Test
  void rejectionOfAMembersEndpointHasItsNameAndATime() {
    String time = "2026-01-01T10:17:43Z";
    server.send(network.event(0, "dead", Map.of("peer", id(1), "endpoint", "10.0.0.7:7051")));
    Map<String, Object> fields =
        Map.of("reason", "handshake timeout", "source", "10.0.0.7:7051", "count", 1, "time", time);
    server.send(network.event(0, "rejection", fields));

    choose(0);

    Object local = page.evaluate("new Date('%s').toLocaleTimeString()".formatted(time));
    page.awaitText("unusual", "handshake timeout from peer0.org2, 1 time, last at " + local);
  }

  @Test
  void nodeWithARenewedCertificateAppearsOnceAndStaysSelected() {
    choose(3);
    server.send(network.stop(3));
    Map<String, Object> renewed = Map.of("name", network.name(3), "organization", "Org2MSP");
    server.send(network.event(77, "started", renewed));
    server.send(network.considerDead(0, 3));

    await().atMost(Duration.ofMinutes(3)).until(() -> page.text("nodes").contains("unknown"));

    assertThat(page.evaluate("document.getElementById('nodes').rows.length")).isEqualTo(6);
    assertThat(stateOf(77)).isEqualTo("self");
  }

  @Test
  void partsOfTheUrlThatCannotBeFollowedAreNamed() {
    page.evaluate("location.hash = '#time=2m&node=peer9&nod=x'");

    page.awaitText("problem", "No node on the map is named \"peer9\"");
    assertThat(page.text("problem")).contains("A live map cannot show another time", "\"nod\"");
  }

  @Test
  void aNodeWithoutALineToItSaysWhy() {
    server.send(
        network.event(
            1,
            "block",
            Map.of(
                "channel", SampleNetwork.CHANNEL, "block", 4, "from", id(0), "route", "pushed")));
    page.awaitText("block", "Block 4 of mychannel: 6 of 6 nodes have it");
    page.awaitText("nodes", "peer0.org1\trunning\t5\tunseen");

    network.at(500).publish(5).events().forEach(server::send);
    page.awaitText("nodes", "peer0.org1\trunning\t6\tpublished");
  }

  @Test
  void ringsOfAFaultAndOfADeadNodeAreBesideEachOther() {
    Object pixels =
        page.evaluate(
            """
            (async () => {
              const canvas = document.getElementById('picture');
              const { Picture } = await import('/map/picture.js');
              const { apply, stateOf } = await import('/map/state.js');
              const { Spread } = await import('/map/spread.js');
              const state = stateOf(await (await fetch('/network')).json());
              apply(state, { type: 'dead', node: '%s', peer: '%s', reason: 'silent' });
              const faulty = new Set(['%s']);
              new Picture(canvas).draw({ state, spread: new Spread(), now: 0, faulty });
              const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
              const count = (name) => {
                const colour = getComputedStyle(canvas).getPropertyValue(name).trim();
                const parts = [1, 3, 5].map((i) => parseInt(colour.slice(i, i + 2), 16));
                let found = 0;
                for (let i = 0; i < data.length; i += 4) {
                  found += parts.every((part, j) => Math.abs(part - data[i + j]) < 20);
                }
                return found;
              };
              return [count('--dead') > 20, count('--fault') > 20];
            })()
            """
                .formatted(id(0), id(3), id(3)));

    assertThat(pixels).isEqualTo(List.of(true, true));
  }

  @Test
  void arrowsReachEachNodeAndEnterShowsItsView() {
    page.evaluate("document.getElementById('picture').focus()");
    List<String> reached = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      page.press("ArrowRight");
      reached.add(page.text("news").split(",", 2)[0]);
    }
    assertThat(reached)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, 6).mapToObj(network::name).toList());

    page.press("Enter");
    page.awaitText("viewer-name", "View from " + reached.getLast());
    page.press("Escape");
    page.awaitText("viewer-name", "All nodes");
  }

  @Test
  void aClickOnANodeShowsItsView() {
    page.evaluate(
        """
        (async () => {
          const canvas = document.getElementById('picture');
          const { Picture } = await import('/map/picture.js');
          const { stateOf } = await import('/map/state.js');
          const { Spread } = await import('/map/spread.js');
          const picture = new Picture(canvas);
          const state = stateOf(await (await fetch('/network')).json());
          picture.draw({ state, spread: new Spread(), now: 0, faulty: new Set() });
          const box = canvas.getBoundingClientRect();
          for (let x = 0; x < box.width; x += 8) {
            for (let y = 0; y < box.height; y += 8) {
              if (picture.nodeAt(x, y) === '%s') {
                canvas.dispatchEvent(
                    new MouseEvent('click', { clientX: box.x + x, clientY: box.y + y }));
                return;
              }
            }
          }
        })()
        """
            .formatted(id(4)));

    page.awaitText("viewer-name", "View from peer2.org1");
  }

  @Test
  void theMapSaysThatTheConnectionIsLostAndConnectsAgain() {
    server.fail();
    page.awaitText("connection", "Connection lost");

    network.stop(5);
    server.show(network);
    page.awaitText("connection", "Live");
    page.awaitText("viewer-text", "5 running, 1 stopped");
  }

  @Test
  void theMapReadsTheNetworkAgainWhenEventsAreLost() {
    SampleNetwork other = SampleNetwork.live(7, 2);
    server.replace(other);
    server.send(Map.of("type", "lost"));

    page.awaitText("viewer-text", "7 running");
  }

  @Test
  void nothingIsLoadedFromElsewhere() {
    assertThat(page.loaded())
        .isNotEmpty()
        .allMatch(url -> url.startsWith(server.address().toString()) || url.startsWith("data:"));
  }

  @Test
  void withReducedMotionABlockIsEverywhereAtOnce() {
    page.prefer("prefers-reduced-motion", "reduce");
    try {
      open(network);
      page.countFrames();
      network.publish(5).events().forEach(server::send);
      page.awaitText("block", "6 of 6");
      assertThat(page.frames()).isLessThanOrEqualTo(network.events().size());
    } finally {
      page.prefer("prefers-reduced-motion", "no-preference");
    }
  }

  @Test
  void thousandsOfEventsOfAHundredNodesAreDrawnTogether() {
    SampleNetwork large = SampleNetwork.live(100, 4);
    open(large);
    page.countFrames();
    for (int block = 5; block < 30; block++) {
      large.publish(block);
    }
    large.events().forEach(server::send);

    page.awaitText("block", "Block 29 of mychannel: 100 of 100");
    assertThat(large.events()).hasSize(5_000);
    assertThat(page.frames()).isLessThan(2_500);
  }
}
