// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The metrics that a node reported at one moment.
 *
 * @param values the value of each series, keyed by its name and labels in Prometheus text format
 */
record Scrape(Map<String, Double> values) {
  private static final int MAX_SUGGESTIONS = 8;

  /** Parses the Prometheus text format, without timestamps. */
  static Scrape parse(String text) {
    Map<String, Double> values = new TreeMap<>();
    text.lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .forEach(line -> {
          int space = line.lastIndexOf(' ');
          String value = line.substring(space + 1).replace("Inf", "Infinity");
          values.put(line.substring(0, space), Double.parseDouble(value));
        });
    return new Scrape(values);
  }

  /** Returns the series of a metric whose only label is the channel. */
  static String series(String metric, String channel) {
    return metric + "{channel=\"" + channel + "\"}";
  }

  OptionalDouble find(String series) {
    Double value = values.get(series);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  /** Returns the series that share the longest prefix with a series that was not found. */
  List<String> closestTo(String series) {
    for (int length = series.length(); length > 0; length--) {
      String prefix = series.substring(0, length);
      List<String> close =
          values.keySet().stream()
              .filter(each -> each.startsWith(prefix))
              .limit(MAX_SUGGESTIONS)
              .toList();
      if (!close.isEmpty()) {
        return close;
      }
    }
    return List.of();
  }
}
