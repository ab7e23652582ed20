// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.application.log.EventLog;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.node.PromQuery.Selector;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.ledger.peer.ChannelFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The dashboard for Grafana and the alerts for Prometheus fit the metrics of a node. */
@Timeout(300)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class MonitoringFilesTest {
  private static final Path FOLDER = Repository.file("docs/operate");

  /**
   * Prometheus itself knows whether it could scrape a target, and adds labels to all series, the
   * last one in Kubernetes.
   */
  private static final String TARGET_METRIC = "up";

  private static final Set<String> TARGET_LABELS = Set.of("job", "instance", "namespace");

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");
  private static final Pattern LABEL_IN_LEGEND = Pattern.compile("\\{\\{(\\w+)}}");
  private static final Pattern LABEL_IN_SUMMARY = Pattern.compile("\\$labels\\.(\\w+)");
  private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");
  private static final Pattern PANEL_IN_TEST = Pattern.compile("expr: panel\\((.+)\\)");
  private static final Pattern DROPPED =
      Pattern.compile("regex: \"(gossip_[^\"]+)\", action: drop");

  private ScrapedMetrics metrics;

  @BeforeAll
  @SuppressWarnings("try") // the node is only to be closed
  void scrapeNodeInAChannel(@TempDir Path temporary) throws IOException {
    // An unusable join block exposes the metric for stalled channels.
    Files.createFile(Files.createDirectory(temporary.resolve("blocks")).resolve("empty"));
    int port = TestPorts.next();
    NodeFolder folder =
        new NodeFolder(temporary)
            .with("metrics.address", "127.0.0.1:" + port)
            .with("hearsay.channelDirectory", "blocks")
            .with("peer.gossip.orgLeader", "true");
    List<ChannelFile> channels = folder.channels("mychannel");
    try (TestOrderer orderer = SampleOrderer.sending(folder, channels.getFirst().block());
        NodeProcess _ =
            NodeProcess.start(
                new PeerSettingsReader().read(folder.write("core.yaml")),
                NodeOptions.joining(channels))) {
      // exposed once the orderer was asked
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(ScrapedMetrics.of(port).labelsOf("gossip_orderer_connected"))
                  .isNotEmpty());
      metrics = ScrapedMetrics.of(port);
    }
  }

  // ---- queries

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("queries")
  void queryNamesOnlyWhatANodeExposes(String place, String text, Set<String> shown) {
    PromQuery query = PromQuery.parse(text);

    Set<String> labels = new HashSet<>(TARGET_LABELS);
    assertThat(query.selectors()).isNotEmpty();
    query.selectors().forEach(selector -> labels.addAll(labelsOf(selector)));
    assertThat(labels).containsAll(query.labels());
    assertThat(labels).containsAll(shown);
  }

  /** Returns the labels of a metric after it has checked that the selector can match something. */
  private Set<String> labelsOf(Selector selector) {
    if (selector.metric().equals(TARGET_METRIC)) {
      assertThat(TARGET_LABELS).containsAll(selector.matchers().keySet());
      return TARGET_LABELS;
    }
    Set<String> labels = new HashSet<>(metrics.labelsOf(selector.metric()));
    selector
        .matchers()
        .forEach((label, pattern) -> {
          if (!pattern.contains("$") && !TARGET_LABELS.contains(label)) {
            assertThat(valuesOf(selector.metric(), label)).contains(pattern.split("\\|"));
          }
        });
    labels.addAll(TARGET_LABELS);
    assertThat(labels).containsAll(selector.matchers().keySet());
    if (selector.metric().endsWith("_bucket")) {
      labels.add("le");
    }
    return Set.copyOf(labels);
  }

  /** A node exposes only its current causes of stalls. {@link StalledChannelTest} sees them all. */
  private Set<String> valuesOf(String metric, String label) {
    return metric.equals("gossip_channel_stalled") && label.equals("cause")
        ? Stream.of(Stall.Cause.values()).map(Enum::name).collect(Collectors.toSet())
        : metrics.valuesOf(metric, label);
  }

  static Stream<Arguments> queries() throws IOException {
    List<Arguments> queries = new ArrayList<>();
    for (Map<?, ?> rule : rules()) {
      Set<String> shown = found(LABEL_IN_SUMMARY, text(map(rule, "annotations"), "summary"));
      queries.add(Arguments.of(text(rule, "alert"), text(rule, "expr"), shown));
    }
    for (Map<?, ?> panel : maps(dashboard(), "panels")) {
      for (Map<?, ?> target : maps(panel, "targets")) {
        Set<String> shown = found(LABEL_IN_LEGEND, text(target, "legendFormat"));
        queries.add(Arguments.of(text(panel, "title"), text(target, "expr"), shown));
      }
    }
    for (Map<?, ?> variable : variables("query")) {
      String query = text(map(variable, "query"), "query");
      String values = LABEL_VALUES.matcher(query).replaceFirst("count by ($2) ($1)");
      queries.add(Arguments.of(text(variable, "name"), values, Set.of()));
    }
    return queries.stream();
  }

  @Test
  void noQueryNeedsWhatTheManualDropsForManyChannels() throws IOException {
    String manual = Repository.read("docs/reference/metrics.md");
    Set<String> dropped = found(DROPPED, manual);

    assertThat(dropped)
        .singleElement()
        .satisfies(pattern -> {
          assertThat(metrics.names())
              .filteredOn(name -> name.matches(pattern))
              .hasSizeGreaterThan(9);
          assertThat(queries())
              .flatExtracting(query -> PromQuery.parse(String.valueOf(query.get()[1])).selectors())
              .extracting(Selector::metric)
              .noneMatch(metric -> metric.matches(pattern));
        });
  }

  @Test
  void missingNamesAreFound() {
    PromQuery query =
        PromQuery.parse(
            "sum by (x) (rate(a{b=\"c|d\", e!~\"}\"}[5m])) > on (y) group_left () f offset 2m or"
                + " g");

    assertThat(query.labels()).containsExactly("x", "y");
    assertThat(query.selectors())
        .containsExactly(
            new Selector("a", Map.of("b", "c|d", "e", "}")),
            new Selector("f", Map.of()),
            new Selector("g", Map.of()));
  }

  // ---- alerts

  @Test
  void prometheusAcceptsTheRulesAndRaisesTheAlerts(@TempDir Path folder) throws Exception {
    Promtool promtool = new Promtool(folder);

    promtool.checkRules();
    promtool.test(resource("prometheus-rules-test.yml"));
  }

  // ---- dashboard

  @Test
  void panelsShowTheNodeThatHasTheProblem(@TempDir Path folder) throws IOException {
    Map<String, Map<?, ?>> panels = panelsByTitle();
    String tests =
        PANEL_IN_TEST
            .matcher(resource("dashboard-test.yml"))
            .replaceAll(title -> {
              assertThat(panels).containsKey(title.group(1));
              String query = queryOf(Objects.requireNonNull(panels.get(title.group(1))));
              return Matcher.quoteReplacement("expr: '" + query + "'");
            });

    new Promtool(folder).test(tests);
  }

  @Test
  void prometheusAcceptsTheQueriesOfEveryPanel(@TempDir Path folder) throws IOException {
    String queries =
        panelsByTitle().values().stream()
            .map(panel -> "{expr: '" + queryOf(panel) + "'}")
            .collect(Collectors.joining(", "));

    new Promtool(folder).test("tests: [{interval: 1m, promql_expr_test: [" + queries + "]}]");
  }

  /** Returns the union of a panel's queries, with all jobs, nodes and channels selected. */
  private static String queryOf(Map<?, ?> panel) {
    return maps(panel, "targets").stream()
        .map(target -> "(" + text(target, "expr") + ")")
        .collect(Collectors.joining(" or "))
        .replace("$__rate_interval", "1m")
        .replaceAll(VARIABLE.pattern(), ".*");
  }

  @Test
  void stalledChannelsAndNodesThatAreDownComeFirst() throws IOException {
    assertThat(maps(dashboard(), "panels"))
        .filteredOn(panel -> value(map(panel, "gridPos"), "y").equals(0))
        .extracting(panel -> text(panel, "title"))
        .containsExactly("Stalled channels", "Nodes down");
  }

  /** Grafana's unit {@code short} shows both 1,040 and 1,460 as "1 K". */
  @ParameterizedTest
  @ValueSource(strings = {"Ledger height", "Ledger lag"})
  void numbersOfBlocksAreNotAbbreviated(String title) throws IOException {
    Map<?, ?> panel = Objects.requireNonNull(panelsByTitle().get(title));

    assertThat(text(map(map(panel, "fieldConfig"), "defaults"), "unit")).isEqualTo("none");
  }

  @Test
  void legendNamesTheNodeIfTheQueryGroupsByIt() throws IOException {
    assertThat(maps(dashboard(), "panels").stream().flatMap(p -> maps(p, "targets").stream()))
        .filteredOn(target -> text(target, "expr").matches("\\w+ by \\([^)]*instance.*"))
        .isNotEmpty()
        .allSatisfy(target -> assertThat(text(target, "legendFormat")).contains("{{instance}}"));
  }

  @Test
  void everyPanelHasAUniqueIdAndADescription() throws IOException {
    Set<Object> ids = new HashSet<>();
    for (Map<?, ?> panel : maps(dashboard(), "panels")) {
      assertThat(ids.add(panel.get("id"))).isTrue();
      assertThat(text(panel, "description")).isNotBlank();
    }
  }

  @Test
  void everyVariableIsDefinedAndTheDataSourceIsOne() throws IOException {
    Set<String> defined = new TreeSet<>(Set.of("__rate_interval", "__all"));
    variables("query").forEach(variable -> defined.add(text(variable, "name")));
    variables("datasource").forEach(variable -> defined.add(text(variable, "name")));
    String text = Files.readString(FOLDER.resolve("grafana-dashboard.json"));

    assertThat(found(VARIABLE, text)).isEqualTo(defined);
    assertThat(found(Pattern.compile("\"uid\": \"(\\S+)\""), text))
        .containsExactlyInAnyOrder("${datasource}", "hearsay");
  }

  @Test
  void dashboardHidesTheRejectionsThatAreNoWarningsInTheLog() throws IOException {
    Set<String> hidden = new TreeSet<>();
    queries()
        .flatMap(query -> PromQuery.parse(String.valueOf(query.get()[1])).selectors().stream())
        .map(selector -> selector.matchers().getOrDefault("reason", ""))
        .filter(reasons -> reasons.contains(Rejection.KNOWN_BLOCK.name()))
        .forEach(reasons -> hidden.addAll(List.of(reasons.split("\\|"))));

    assertThat(hidden)
        .isEqualTo(found(Pattern.compile("(\\w+)"), String.join(" ", withoutWarning())));
  }

  private static List<String> withoutWarning() {
    String name = "hearsay.test.rejections";
    try (LogCapture lines = new LogCapture(name)) {
      EventLog log = new EventLog(LoggerFactory.getLogger(name), System::nanoTime);
      log.on(new GossipEvent.ChannelConfigured(ChannelId.of("mychannel"), 0));
      return Stream.of(Rejection.values())
          .filter(reason -> {
            log.on(new GossipEvent.Rejected(reason, "a", ""));
            return !lines.contains(": " + reason.words(), 1);
          })
          .map(Rejection::name)
          .toList();
    }
  }

  // ---- files

  private static List<Map<?, ?>> rules() throws IOException {
    Object content =
        new Load(LoadSettings.builder().build())
            .loadFromString(Files.readString(FOLDER.resolve(Promtool.RULES)));
    return maps((Map<?, ?>) content, "groups").stream()
        .flatMap(group -> maps(group, "rules").stream())
        .toList();
  }

  private static Map<?, ?> dashboard() throws IOException {
    return JSON.std.mapFrom(Files.readString(FOLDER.resolve("grafana-dashboard.json")));
  }

  private static Map<String, Map<?, ?>> panelsByTitle() throws IOException {
    return maps(dashboard(), "panels").stream()
        .collect(Collectors.toMap(panel -> text(panel, "title"), panel -> panel));
  }

  private static String resource(String name) throws IOException {
    try (InputStream content = MonitoringFilesTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(content).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static List<Map<?, ?>> variables(String type) throws IOException {
    return maps(map(dashboard(), "templating"), "list").stream()
        .filter(variable -> text(variable, "type").equals(type))
        .toList();
  }

  private static Set<String> found(Pattern pattern, String text) {
    Set<String> found = new TreeSet<>();
    pattern.matcher(text).results().map((MatchResult match) -> match.group(1)).forEach(found::add);
    return found;
  }

  private static Object value(Map<?, ?> section, String key) {
    return Optional.<Object>ofNullable(section.get(key))
        .orElseThrow(() -> new AssertionError("no " + key + " in " + section));
  }

  private static String text(Map<?, ?> section, String key) {
    return (String) value(section, key);
  }

  private static Map<?, ?> map(Map<?, ?> section, String key) {
    return (Map<?, ?>) value(section, key);
  }

  private static List<Map<?, ?>> maps(Map<?, ?> section, String key) {
    List<Map<?, ?>> maps = new ArrayList<>();
    ((List<?>) value(section, key)).forEach(element -> maps.add((Map<?, ?>) element));
    return maps;
  }
}
