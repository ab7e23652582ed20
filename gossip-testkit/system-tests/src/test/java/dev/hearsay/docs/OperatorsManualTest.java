// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.log.EventLog;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.conventions.SourceTree;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.metrics.CertificateMetrics;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.testkit.contracts.GossipEvents;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The manual explains every alert, warning, error and metric. */
class OperatorsManualTest {
  private static final String RUNBOOK = "docs/howto/operate.md";
  private static final String LOGS = "docs/reference/logs.md";
  private static final String METRICS = "docs/reference/metrics.md";
  private static final String LOGGER = "hearsay.test.manual";

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (INFO|WARN|ERROR) \\| (.+?) \\|(?: |$)");
  private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
  private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final Pattern STATEMENT =
      Pattern.compile(
          "\\b(?:LOG|logger|getLogger\\([^)]*\\))"
              + "\\s*\\.(info|warn|error)\\(\\s*(%1$s(?:\\s*\\+\\s*%1$s)*)".formatted(STRING));
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)(?s:.*?)runbook: (\\S+)");

  private static final Pattern METRIC =
      Pattern.compile("(?m)^\\| (`gossip_[^|]+`) \\| ((?:`[^|]+` )?)\\|");

  // ---- the log

  @Test
  void everyWarningAndErrorIsListed() {
    List<Pattern> explained = explainedLines();

    assertThat(loggedLines())
        .filteredOn(line -> !line.startsWith("INFO"))
        .hasSizeGreaterThan(60)
        .allMatch(line -> explained.stream().anyMatch(row -> row.matcher(line).matches()));
  }

  @Test
  void everyExplainedLineExists() {
    List<String> logged = loggedLines();

    assertThat(explainedLines())
        .allMatch(row -> logged.stream().anyMatch(line -> row.matcher(line).matches()));
  }

  @Test
  void everyReasonForAWarningIsExplained() {
    Set<String> explained = found(CODE, Repository.read(LOGS));

    assertThat(Rejection.values())
        .filteredOn(reason ->
            linesOf(new GossipEvent.Rejected(reason, "peer", "")).stream()
                .anyMatch(line -> line.startsWith("WARN")))
        .hasSizeGreaterThan(30)
        .allMatch(reason -> explained.contains(reason.words()));
  }

  /** The lines in the tables, each with its level before it. */
  private static List<Pattern> explainedLines() {
    List<Pattern> lines = new ArrayList<>();
    ROW.matcher(Repository.read(LOGS))
        .results()
        .forEach(row ->
            CODE.matcher(row.group(2))
                .results()
                .map(code -> row.group(1) + " " + code.group(1))
                .map(line -> Pattern.compile("\\Q" + line.replace("…", "\\E.+\\Q") + "\\E"))
                .forEach(lines::add));
    return lines;
  }

  private static List<String> loggedLines() {
    List<String> lines = new ArrayList<>(statements());
    GossipEvents.everyKind().forEach(event -> lines.addAll(linesOf(event)));
    ChannelId channel = ChannelId.of("mychannel");
    Endpoint endpoint = Endpoint.parse("peer0.org1:7051");
    lines.addAll(linesOf(new GossipEvent.BlocksWaiting(channel, 1_000)));
    lines.addAll(linesOf(new GossipEvent.LeaderChanged(channel, false)));
    lines.addAll(
        linesOf(
            new GossipEvent.MemberAlive(
                GossipEvents.peer(1), Endpoint.NONE, GossipEvent.AliveCause.LEARNED)));
    for (SeedKind kind : SeedKind.values()) {
      lines.addAll(linesOf(new GossipEvent.SeedUnavailable(endpoint, kind, "refused")));
    }
    return lines;
  }

  /** What a node in a channel logs about an event. */
  private static List<String> linesOf(GossipEvent event) {
    try (LogCapture lines = new LogCapture(LOGGER)) {
      EventLog log = new EventLog(LoggerFactory.getLogger(LOGGER), System::nanoTime);
      log.on(new GossipEvent.ChannelConfigured(ChannelId.of("mychannel"), 0));
      log.on(event);
      if (event instanceof GossipEvent.SeedUnavailable seed) {
        log.on(new GossipEvent.SeedReached(seed.endpoint(), seed.kind(), GossipEvents.peer(1)));
        log.on(seed);
        log.on(new GossipEvent.SeedRemoved(seed.endpoint(), GossipEvent.SeedKind.ANCHOR));
      }
      return lines.lines();
    }
  }

  /** What the sources of a node log otherwise, with an {@code x} for each value. */
  private static List<String> statements() {
    SourceTree tree = SourceTree.ofTheRepository();
    return tree.production().stream()
        .filter(file -> !SourceTree.unixPath(file).matches("gossip-testkit/.*|.*/lab/.*"))
        .flatMap(file -> STATEMENT.matcher(tree.text(file)).results())
        .map(statement ->
            statement.group(1).toUpperCase(Locale.ROOT) + " " + text(statement.group(2)))
        .toList();
  }

  private static String text(String literals) {
    StringBuilder text = new StringBuilder();
    STRING.matcher(literals).results().forEach(literal -> text.append(literal.group(1)));
    return text.toString().replace("{}", "x");
  }

  // ---- alerts

  @Test
  void everyAlertHasItsSection() {
    List<MatchResult> alerts =
        ALERT.matcher(Repository.read("docs/operate/prometheus-rules.yml")).results().toList();

    assertThat(alerts)
        .hasSizeGreaterThan(10)
        .allSatisfy(alert ->
            assertThat(alert.group(2))
                .isEqualTo(RUNBOOK + "#" + alert.group(1).toLowerCase(Locale.ROOT)));
    assertThat(found(Pattern.compile("(?m)^### (Hearsay\\w+)$"), Repository.read(RUNBOOK)))
        .containsExactlyInAnyOrderElementsOf(
            alerts.stream().map(alert -> alert.group(1)).distinct().toList());
  }

  // ---- metrics

  @Test
  void everyMetricIsExplainedWithItsLabels() {
    List<Pattern> explained = explainedSeries();

    assertThat(series())
        .as("metrics, each of which needs a row in %s", METRICS)
        .hasSizeGreaterThan(45)
        .allMatch(line -> explained.stream().anyMatch(row -> row.matcher(line).matches()));
  }

  @Test
  void everyExplainedMetricExists() {
    List<String> series = series();

    assertThat(explainedSeries())
        .allMatch(row -> series.stream().anyMatch(line -> row.matcher(line).matches()));
  }

  /** The metrics in the tables, each with its labels in alphabetical order. */
  private static List<Pattern> explainedSeries() {
    List<Pattern> explained = new ArrayList<>();
    METRIC
        .matcher(Repository.read(METRICS))
        .results()
        .forEach(row -> {
          String labels = String.join(", ", found(CODE, row.group(2)));
          found(CODE, row.group(1)).stream()
              .map(name -> name.replace("…", "\\w+") + ": " + labels)
              .map(Pattern::compile)
              .forEach(explained::add);
        });
    return explained;
  }

  /** Returns every registered metric with its labels, even if the metric has no series yet. */
  private static List<String> series() {
    PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();
    CertificateMetrics.register(
        metrics,
        InstantSource.fixed(Instant.EPOCH),
        () -> Map.of("enrollment", new Validity("", Instant.EPOCH, Instant.EPOCH)));
    ChannelId channel = ChannelId.of("mychannel");
    metrics.on(new GossipEvent.ChannelConfigured(channel, 0));
    metrics.on(new GossipEvent.Fetching(channel, Endpoint.NONE, Instant.EPOCH));
    metrics.onStalls(List.of(new Stall(null, 0, Stall.Cause.JOIN_BLOCK_UNUSABLE, "")));
    return metrics.registry().scrape().stream().map(OperatorsManualTest::describe).toList();
  }

  private static String describe(MetricSnapshot metric) {
    Set<String> labels = new TreeSet<>();
    metric
        .getDataPoints()
        .forEach(series -> series.getLabels().forEach(label -> labels.add(label.getName())));
    String suffix = metric instanceof CounterSnapshot ? "_total" : "";
    return metric.getMetadata().getName() + suffix + ": " + String.join(", ", labels);
  }

  private static Set<String> found(Pattern pattern, String text) {
    Set<String> found = new TreeSet<>();
    pattern.matcher(text).results().map(match -> match.group(1)).forEach(found::add);
    return found;
  }
}
