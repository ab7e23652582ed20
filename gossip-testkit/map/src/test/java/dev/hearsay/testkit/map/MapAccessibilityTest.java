// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static dev.hearsay.testkit.map.SampleNetwork.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The live map with a keyboard, a screen reader, and a zoomed window. */
@WithChromium
@Tag("slow")
class MapAccessibilityTest {
  private static final String FAULTS = "summary Faults in this simulation";
  private static Chromium page;
  private static ChromiumKeyboard keyboard;
  private final Set<String> used = new HashSet<>();
  private SampleServer server;

  @BeforeAll
  static void startBrowser() throws IOException {
    page = new Chromium();
    keyboard = new ChromiumKeyboard(page);
    page.prefer("prefers-reduced-motion", "reduce");
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    page.close();
  }

  @BeforeEach
  void startServer() throws IOException {
    server = new SampleServer();
    page.resize(1280, 800);
  }

  @AfterEach
  void stopServer() {
    assertThat(page.exceptions()).isEmpty();
    server.close();
  }

  private void open(SampleNetwork network) {
    server.show(network);
    page.open(server.address());
    page.awaitText("nodes", network.name(0));
  }

  /** Opens a paused simulation with a fault, a heartbeat at 0.5 s, and ten blocks a second. */
  private void openSimulation(int nodes) {
    SampleNetwork network = SampleNetwork.simulation(nodes, 2).form();
    network.at(500).event(0, "heartbeat", Map.of("author", id(0), "heartbeat", 7));
    network.at(600).fault("partition", 60_000, List.of(0, 1, 2, 3, 4).subList(0, nodes - 1));
    for (int block = 10; block < 100; block++) {
      network.at(block * 100L).publish(block);
    }
    open(network.at(600_000));
  }

  private void use(String control, String key, String id, String expected) {
    keyboard.use(control, key);
    page.awaitText(id, expected);
    used.add(control);
  }

  @Test
  void everyControlIsReachedAndPressedWithTheKeyboard() {
    openSimulation(2);
    Set<String> reached = new HashSet<>(keyboard.walk());

    use("#next", "Enter", "clock", "0.50 s of");
    use("#time", "End", "clock", "600.00 s of");
    use("#previous", " ", "clock", "9.90 s of");
    use("#speed", "Home", "speed", "1/100");
    assertThat(page.evaluate("document.getElementById('speed').value")).isEqualTo("0.01");
    use("#backwards", "Enter", "backwards", "Pause");
    use("#forwards", " ", "forwards", "Pause");
    use("#time", " ", "forwards", "Play");
    use("#current-faults", "End", "current-faults", "partition");
    use(FAULTS, "Enter", "all-faults", "partition, 0.60 s to 60.00 s");
    use("#channel", "ArrowDown", "block", "Heartbeat 7");
    keyboard.use("#picture", "End");
    use("#picture", "Enter", "viewer-name", "View from peer0.org2");
    use("button peer0.org1", " ", "viewer-name", "View from peer0.org1");
    ChromiumLiveRegions regions = new ChromiumLiveRegions(page);
    use("button peer0.org2", "Enter", "viewer-name", "View from peer0.org2");
    assertThat(regions.changes()).anyMatch(text -> text.startsWith("news: View from peer0.org2"));
    reached.addAll(keyboard.walk());
    use("#leave", "Enter", "viewer-name", "All nodes");

    assertThat(keyboard.focused()).isEqualTo("button peer0.org2");
    assertThat(used).isEqualTo(reached);
  }

  @Test
  void theFocusStaysInTheTableWhenNodesComeAndGo() {
    SampleNetwork network = SampleNetwork.live(2, 1);
    open(network);
    keyboard.use("button peer1.org1");

    Map<String, Object> guest = Map.of("peer", id(9), "name", "guest", "organization", "Org1MSP");
    server.send(network.event(0, "identity", guest));
    server.send(network.event(0, "alive", Map.of("peer", id(9))));
    page.awaitText("nodes", "guest");
    assertThat(keyboard.focused()).isEqualTo("button peer1.org1");

    keyboard.use("button guest");
    server.send(network.event(0, "forgotten", Map.of("peer", id(9))));
    await().atMost(Duration.ofMinutes(3)).until(() -> !page.text("nodes").contains("guest"));
    assertThat(keyboard.focused()).isEqualTo("button peer0.org1");
  }

  @Test
  void theFocusMovesToTheMapWhenTheChannelMenuDisappears() {
    openSimulation(2);
    page.evaluate("location.hash = '#time=1s'");
    page.awaitText("block", "Block 10");
    keyboard.use("#channel");

    page.evaluate("location.hash = '#time=0s'");

    await().atMost(Duration.ofMinutes(3)).until(() -> !keyboard.controls().contains("#channel"));
    assertThat(keyboard.focused()).isEqualTo("#picture");
  }

  @Test
  void linksAndEveryNodeOfAFaultAreNamed() {
    openSimulation(6);

    page.evaluate("location.hash = '#time=1s&node=peer0.org1'");

    page.awaitText("viewer-name", "View from");
    assertThat(page.text("links"))
        .isEqualTo("peer0.org1 is linked to peer1.org1, peer0.org2, peer2.org2.");
    assertThat(page.text("current-faults"))
        .contains("peer0.org1, peer0.org2, peer1.org1, peer1.org2, peer2.org1 until");
  }

  @Test
  void aPlayingSimulationIsAnnouncedAtMostOnceASecond() {
    openSimulation(2);
    ChromiumLiveRegions regions = new ChromiumLiveRegions(page);

    keyboard.use("#forwards", "Enter");

    page.awaitText("news", "nodes have it");
    assertThat(regions.perSecond()).as("%s", regions.changes()).isLessThanOrEqualTo(1);
  }

  @Test
  void aBusyNetworkIsAnnouncedAtMostOnceASecond() {
    SampleNetwork network = SampleNetwork.live(20, 2);
    open(network);
    ChromiumLiveRegions regions = new ChromiumLiveRegions(page);

    for (int node = 1; node < 20; node++) {
      server.send(network.stop(node));
    }

    page.awaitText("news", "peer0.org2 has stopped");
    assertThat(regions.perSecond()).as("%s", regions.changes()).isLessThanOrEqualTo(1);
  }

  /** The window has 1024 by 768 pixels. */
  @Test
  void at200PercentZoomTheMapAndItsButtonsShareTheFirstScreen() {
    page.resize(512, 384);
    openSimulation(6);
    page.evaluate("location.hash = '#time=1s'");
    page.awaitText("block", "Block 10");

    assertThat(
            page.evaluate(
                """
                [document.documentElement.scrollWidth <= innerWidth, ...['picture', 'forwards'].map((id) =>
                    document.getElementById(id).getBoundingClientRect().bottom <= innerHeight)]
                """))
        .isEqualTo(List.of(true, true, true));
    assertThat(keyboard.walk()).contains("#picture", "#forwards", "#channel");
  }
}
