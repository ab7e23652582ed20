// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.bootstrap.compatibility.Promises;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.metrics.MetricsEndpoint;
import dev.hearsay.metrics.MetricsEndpointSettings;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.testkit.contracts.GossipEvents;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Dashboards and alerts find their series. */
class MetricNamesTest {
  private static final Pattern SERIES = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? [^ ]+$");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

  @Test
  void everyPromisedSeriesIsServedWithItsLabels() throws IOException, InterruptedException {
    PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();
    GossipEvents.everyKind().forEach(metrics::on);
    metrics.on(new GossipEvent.Fetching(ChannelId.of("mychannel"), Endpoint.NONE, Instant.EPOCH));
    metrics.onStalls(List.of(new Stall(null, 0, Stall.Cause.JOIN_BLOCK_UNUSABLE, "")));
    SortedMap<String, String> series = new TreeMap<>();
    for (MatchResult found : SERIES.matcher(scrape(metrics)).results().toList()) {
      series.put(found.group(1), found.group(2) == null ? "" : labels(found.group(2)));
    }

    Promises.in("metrics.txt").assertKeptBy(series);
  }

  private static String labels(String text) {
    return LABEL
        .matcher(text)
        .results()
        .map(label -> label.group(1))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static String scrape(PrometheusGossipMetrics metrics)
      throws IOException, InterruptedException {
    try (MetricsEndpoint endpoint =
            MetricsEndpoint.start(metrics, MetricsEndpointSettings.DEFAULT);
        HttpClient client = HttpClient.newHttpClient()) {
      URI address = URI.create("http://127.0.0.1:" + endpoint.port() + "/metrics");
      return client
          .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }
}
