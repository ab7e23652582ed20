// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.MapServer;
import dev.hearsay.http.admin.TimelineRoutes;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.Observation.Forwarded;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NetworkReport;
import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The live map as the program serves it. */
@WithChromium
@Tag("slow")
class ServedMapTest {
  private static final PkiId NODE = new PkiId(Bytes.hex("01".repeat(32)));
  private static final Forwarded STARTED =
      new Forwarded(Map.of("type", "started", "name", "peer0.org1", "organization", "Org1MSP"));

  private Chromium page;

  @BeforeEach
  void startBrowser() throws IOException {
    page = new Chromium();
  }

  @AfterEach
  void stopBrowser() throws IOException {
    page.close();
  }

  @Test
  void aRunningNetworkIsShownWithItsEvents() {
    EventFeed feed = new EventFeed(100);
    NetworkReport empty = new NetworkReport(List.of(), List.of(), List.of());
    var json = new ObservationJson(PkiId::toString);
    try (var server = MapServer.start(0, MapRoutes.of("demo", () -> empty, json, feed))) {
      page.open(URI.create(server.url()));
      page.awaitText("connection", "Live");
      feed.add(NODE, STARTED);

      page.awaitText("nodes", "peer0.org1");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void pageThatOpensLaterShowsTheArrivalsOfTheLatestBlock() {
    EventFeed feed = new EventFeed(1);
    for (int block = 1; block <= 5; block++) {
      feed.add(PkiId.NONE, arrival("a", block, Map.of("route", "published", "age", 60_000)));
      feed.add(PkiId.NONE, arrival("b", block, Map.of("route", "pushed", "from", "a")));
    }
    var report = new NetworkReport(List.of(), List.of(viewOf("a"), viewOf("b")), List.of());
    var json = new ObservationJson(PkiId::toString);
    try (var server = MapServer.start(0, MapRoutes.of("demo", () -> report, json, feed))) {
      page.open(URI.create(server.url()));

      page.awaitText("block", "Block 5 of c: 2 of 2 nodes have it, the slowest after 6");
      assertThat(page.text("nodes")).contains("published", "from a");
      assertThat(page.text("chart")).contains("Block 4");
      assertThat(feed.latestBlocks()).hasSize(4);
    }
  }

  private static Forwarded arrival(String node, int block, Map<String, Object> way) {
    Map<String, Object> fields = new HashMap<>(way);
    fields.putAll(Map.of("type", "block", "node", node, "channel", "c", "block", block));
    return new Forwarded(fields);
  }

  private static Map<String, Object> viewOf(String node) {
    List<Object> none = List.of();
    return Map.of("node", node, "alive", none, "dead", none, "links", none, "heights", Map.of());
  }

  @Test
  @Tag("smoke")
  void aSimulationIsShownWithItsTimeline() {
    var events = List.of(new Observation(1, 0, NODE, STARTED));
    Duration length = Duration.ofSeconds(10);
    try (var server = MapServer.start(0, TimelineRoutes.of("seed 7", length, events))) {
      page.open(URI.create(server.url()));

      page.awaitText("title", "seed 7");
      page.awaitText("clock", "of 10.00 s");
      page.awaitText("nodes", "peer0.org1");
      assertThat(page.complaints()).isEmpty();
    }
  }
}
