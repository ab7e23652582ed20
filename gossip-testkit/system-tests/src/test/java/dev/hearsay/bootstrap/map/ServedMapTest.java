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
