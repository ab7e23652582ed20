// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.commands;

import dev.hearsay.cli.inspect.MapHost;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.MapServer;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NetworkReport;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Serves the page of {@code hearsay map} with the HTTP adapter. */
public final class HttpMapHost implements MapHost {
  private static final int MAX_EVENTS = 20_000;

  @Override
  public Page serve(int port, String title, Supplier<List<Map<String, Object>>> networks) {
    EventFeed feed = new EventFeed(MAX_EVENTS);
    Supplier<NetworkReport> state = () -> NetworkReport.merge(networks.get());
    return new ServedPage(
        MapServer.start(
            port, MapRoutes.of(title, state, new ObservationJson(PkiId::toString), feed)),
        feed);
  }

  private record ServedPage(MapServer server, EventFeed feed) implements Page {
    @Override
    public String url() {
      return server.url();
    }

    @Override
    public void show(Map<String, Object> event) {
      feed.add(PkiId.NONE, new Observation.Forwarded(event));
    }

    @Override
    public void close() {
      server.close();
    }
  }
}
