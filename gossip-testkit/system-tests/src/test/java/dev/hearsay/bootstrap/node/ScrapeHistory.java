// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The samples that Prometheus would have stored for a job, as input for {@code promtool}. */
final class ScrapeHistory {
  static final Duration INTERVAL = Duration.ofSeconds(5);

  private final List<Map<String, Double>> scrapes = new ArrayList<>();

  /** Returns the number of scrapes in a period. */
  static int scrapesIn(Duration period) {
    return (int) period.dividedBy(INTERVAL);
  }

  /** Adds one scrape of all targets. A target that is missing from {@code responses} is down. */
  void add(Iterable<String> targets, Map<String, ScrapedMetrics> responses) {
    Map<String, Double> samples = new HashMap<>();
    for (String target : targets) {
      String labels = "job=\"hearsay\", instance=\"" + target + "\"";
      ScrapedMetrics response = responses.get(target);
      samples.put("up{" + labels + "}", response == null ? 0.0 : 1.0);
      if (response != null) {
        samples.putAll(response.samples(labels));
      }
    }
    scrapes.add(samples);
  }

  /**
   * Repeats the last cycle until the history has the given length. Gauges repeat their values, and
   * counters keep growing as they did during the cycle.
   */
  void repeat(Duration cycle, Duration length) {
    while (scrapes.size() <= scrapesIn(length)) {
      int model = scrapes.size() - scrapesIn(cycle);
      Map<String, Double> beforeModel = scrapes.get(model - 1);
      Map<String, Double> last = scrapes.getLast();
      Map<String, Double> next = new HashMap<>(scrapes.get(model));
      next.replaceAll((series, value) ->
          series.contains("_total{")
              ? last.getOrDefault(series, 0.0) + value - beforeModel.getOrDefault(series, 0.0)
              : value);
      scrapes.add(next);
    }
  }

  /** Returns the {@code input_series} of the metrics that occur in a text, as a YAML list. */
  String inputSeries(String queries) {
    return scrapes.stream()
        .flatMap(scrape -> scrape.keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new))
        .stream()
        .filter(series -> queries.contains(series.substring(0, series.indexOf('{'))))
        .map(series -> "{series: '%s', values: '%s'}".formatted(series, values(series)))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private String values(String series) {
    return scrapes.stream()
        .map(scrape -> scrape.containsKey(series) ? scrape.get(series).toString() : "stale")
        .collect(Collectors.joining(" "));
  }
}
