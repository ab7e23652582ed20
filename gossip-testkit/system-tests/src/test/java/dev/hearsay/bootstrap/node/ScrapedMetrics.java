// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of a node at one moment, as Prometheus reads them. */
final class ScrapedMetrics {
  private static final Pattern SERIES = Pattern.compile("([a-z_]+)(?:\\{(.*)})? (\\S+)");
  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"([^\"]*)\"");

  private final Map<String, Map<Map<String, String>, Double>> metrics = new LinkedHashMap<>();

  private ScrapedMetrics(String text) {
    text.lines().filter(line -> !line.startsWith("#")).forEach(this::add);
  }

  /** Scrapes a node of this machine. */
  static ScrapedMetrics of(int port) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return new ScrapedMetrics(client.send(request, BodyHandlers.ofString()).body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void add(String line) {
    Matcher series = SERIES.matcher(line);
    if (!series.matches()) {
      throw new AssertionError("not in the format of Prometheus: " + line);
    }
    String labels = series.group(2) == null ? "" : series.group(2);
    metrics
        .computeIfAbsent(series.group(1), name -> new LinkedHashMap<>())
        .put(labels(labels), Double.valueOf(series.group(3)));
  }

  private static Map<String, String> labels(String text) {
    Map<String, String> labels = new LinkedHashMap<>();
    LABEL.matcher(text).results().forEach(found -> labels.put(found.group(1), found.group(2)));
    return labels;
  }

  Set<String> names() {
    return metrics.keySet();
  }

  /** The names of the labels of a metric, except for {@code le}; fails if the metric is missing. */
  Set<String> labelsOf(String metric) {
    Set<String> names = new LinkedHashSet<>();
    series(metric).keySet().forEach(labels -> names.addAll(labels.keySet()));
    names.remove("le");
    return names;
  }

  /** The values of a label of a metric; fails if the metric is missing. */
  Set<String> valuesOf(String metric, String label) {
    Set<String> values = new LinkedHashSet<>();
    series(metric).keySet().forEach(labels -> values.add(labels.getOrDefault(label, "")));
    return values;
  }

  /** The sum of the series of a metric that have this label with this value. */
  double value(String metric, String label, String value) {
    return series(metric).entrySet().stream()
        .filter(series -> value.equals(series.getKey().get(label)))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** The sum of all series of a metric. */
  double value(String metric) {
    return series(metric).values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** Returns all values by series, in the notation of PromQL and with a target's labels added. */
  Map<String, Double> samples(String targetLabels) {
    Map<String, Double> samples = new LinkedHashMap<>();
    metrics.forEach((metric, series) ->
        series.forEach((labels, value) -> {
          StringBuilder name = new StringBuilder(metric + "{" + targetLabels);
          labels.forEach((label, text) -> name.append(", %s=\"%s\"".formatted(label, text)));
          samples.put(name + "}", value);
        }));
    return samples;
  }

  private Map<Map<String, String>, Double> series(String metric) {
    Map<Map<String, String>, Double> series = metrics.get(metric);
    if (series == null) {
      throw new AssertionError("no metric " + metric + " among " + metrics.keySet());
    }
    return series;
  }
}
