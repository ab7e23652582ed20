// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.ledger.peer.ChannelFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes a lasting fault in an organization of two real nodes, feeds their metrics to {@code
 * promtool}, and checks which alerts fire and which node each one names.
 *
 * <p>The alerts wait for up to ten minutes, so a test scrapes the nodes in real time only until it
 * has seen one minute of the lasting state. That minute is then repeated to fill half an hour. The
 * crash loop stretches the time axis instead.
 */
@Timeout(600)
@Tag("nightly")
class AlertsForFaultsTest {
  private static final Duration CYCLE = Duration.ofMinutes(1);
  private static final Duration LENGTH = Duration.ofMinutes(30);

  private final Closer closer = new Closer();
  private final ScrapeHistory history = new ScrapeHistory();
  private final Node leader = new Node("leader");
  private final Node follower = new Node("follower");
  private Path directory;
  private Promtool promtool;
  private NodeFolder folder;
  private ChannelFile genesis;
  private BlockMaker blocks;
  private TestOrderer orderer;

  /** A node that keeps its ports and its ledger across restarts. */
  private final class Node {
    private final String name;
    private final int port = TestPorts.next();
    private final int metricsPort = TestPorts.next();
    private String bootstrap = "";
    private @Nullable NodeProcess process;

    Node(String name) {
      this.name = name;
    }

    String endpoint() {
      return "localhost:" + port;
    }

    void start() {
      boolean isLeader = equals(leader);
      (isLeader ? folder.configureFirstPeer() : folder.configureSecondPeer())
          .with("peer.listenAddress", "127.0.0.1:" + port)
          .with("peer.gossip.endpoint", endpoint())
          .with("peer.gossip.bootstrap", "'" + bootstrap + "'")
          .with("peer.gossip.orgLeader", String.valueOf(isLeader))
          .with("peer.gossip.useLeaderElection", "false")
          .with("peer.fileSystemPath", directory.resolve(name).toString())
          .with("metrics.address", "127.0.0.1:" + metricsPort);
      process =
          NodeProcess.start(
              new PeerSettingsReader().read(folder.write(name + ".yaml")),
              NodeOptions.joining(List.of(genesis)));
    }

    void stop() {
      if (process != null) {
        process.close();
        process = null;
      }
    }

    ScrapedMetrics metrics() {
      return ScrapedMetrics.of(metricsPort);
    }

    boolean hasAllBlocks() {
      return metrics().value("gossip_state_height") == orderer.height();
    }

    boolean hasLivePeer() {
      return metrics().value("gossip_membership_members", "state", "alive") == 1;
    }

    boolean isStalled() {
      return metrics().names().contains("gossip_channel_stalled");
    }
  }

  @BeforeEach
  void startOrderer(@TempDir Path temporary) throws IOException {
    directory = temporary;
    promtool = new Promtool(directory);
    folder = new NodeFolder(directory);
    genesis = folder.channels("mychannel").getFirst();
    blocks = folder.blockMaker(ChannelId.of("mychannel")).after(genesis.block());
    orderer = closer.register(SampleOrderer.sending(folder, genesis.block()));
    closer.register(leader::stop);
    closer.register(follower::stop);
    follower.bootstrap = leader.endpoint();
  }

  @AfterEach
  void stopAll() {
    closer.close();
  }

  @Test
  void blockThatKeepsBreakingOffNamesTheLeader() throws IOException {
    FaultyGateway gateway =
        closer.register(
            new FaultyGateway(orderer.orderer().endpoint(), 1_000_000, Duration.ofSeconds(3)));
    folder.with(
        "peer.deliveryclient.addressOverrides",
        "[{from: 'orderer0.orderer:7050', to: '" + gateway.address() + "'}]");
    startHealthyNetwork();

    order(3_000_000);
    scrapeFor(Duration.ofSeconds(45));
    scrapeAndRepeatCycle();

    assertAlerts("HearsayChannelStalled leader", "HearsayNoOrderer leader", "HearsayNoLeader");
  }

  /** The leader's warning is about its peers, and its advice leads to the follower. */
  @Test
  void stalledHandshakeNamesTheNodeThatIsCutOff() throws IOException {
    Endpoint target = Endpoint.of("127.0.0.1", leader.port);
    follower.bootstrap = closer.register(new FaultyGateway(target, 0, LENGTH)).address();
    leader.start();
    follower.start();

    scrapeFor(Duration.ofSeconds(15));
    scrapeAndRepeatCycle();

    assertAlerts(
        "HearsayNodeAlone follower",
        "HearsaySeedUnavailable follower",
        "HearsayPeersRefused leader");
  }

  @Test
  void damagedBlockNamesTheNodeThatStoresIt() throws IOException {
    for (int i = 0; i < 150; i++) {
      order(10_000);
    }
    leader.start();
    awaitThat(leader::hasAllBlocks);
    leader.stop();
    leader.start(); // Now only the disk has the blocks.
    Path log = directory.resolve("leader/hearsay-" + leader.port + "/ledgers/mychannel.blocks");
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.seek(200_000);
      int original = file.read();
      file.seek(200_000);
      file.write(original ^ 4);
    }
    follower.start();

    scrapeUntil(follower::isStalled);
    scrapeAndRepeatCycle();

    assertAlerts(
        "HearsayUnreadableBlocks leader",
        "HearsayChannelStalled follower",
        "HearsayLedgerBehind follower");
  }

  /**
   * Each of the 24 runs stands for 75 s, of which the node is down for 60 s. The node is closed
   * rather than killed, which makes no difference to the metrics of its next run.
   */
  @Test
  void crashLoopNamesTheNodeThatCrashes() throws IOException {
    startHealthyNetwork();

    for (int crash = 0; crash < 24; crash++) {
      double started = follower.metrics().value("gossip_start_time_seconds");
      follower.stop();
      scrapeAsIfFor(Duration.ofSeconds(60));
      awaitThat(() -> Instant.now().getEpochSecond() > started);
      follower.start();
      awaitThat(() -> follower.hasLivePeer() && leader.hasLivePeer());
      scrapeAsIfFor(Duration.ofSeconds(15));
    }

    assertAlerts("HearsayCrashLoop follower");
  }

  /** The nodes are each other's bootstrap peers, as in the Helm chart. */
  @Test
  void rollingRestartFiresNoAlert() throws IOException {
    leader.bootstrap = follower.endpoint();
    startHealthyNetwork();

    for (Node node : List.of(follower, leader)) {
      node.stop();
      order(1_000);
      scrapeFor(Duration.ofSeconds(30));
      node.start();
      scrapeUntil(this::isHealthy);
    }
    scrapeFor(Duration.ofSeconds(10));
    scrapeAndRepeatCycle();

    assertAlerts();
  }

  private void startHealthyNetwork() {
    leader.start();
    follower.start();
    order(1_000);
    awaitThat(this::isHealthy);
    scrapeFor(Duration.ofSeconds(10));
  }

  private boolean isHealthy() {
    return Stream.of(leader, follower).allMatch(node -> node.hasLivePeer() && node.hasAllBlocks());
  }

  private void order(int bytes) {
    orderer.append(blocks.next(bytes).serialized());
  }

  private static void awaitThat(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition);
  }

  private void scrape() {
    Map<String, ScrapedMetrics> responses = new HashMap<>();
    Stream.of(leader, follower)
        .filter(node -> node.process != null)
        .forEach(node -> responses.put(node.name, node.metrics()));
    history.add(List.of(leader.name, follower.name), responses);
  }

  private void scrapeUntil(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollInterval(ScrapeHistory.INTERVAL)
        .atMost(Duration.ofMinutes(3))
        .until(() -> {
          scrape();
          return condition.call();
        });
  }

  private void scrapeFor(Duration period) {
    AtomicInteger remaining = new AtomicInteger(ScrapeHistory.scrapesIn(period));
    scrapeUntil(() -> remaining.decrementAndGet() == 0);
  }

  /** Adds the scrapes of a period without waiting for it to pass. */
  private void scrapeAsIfFor(Duration period) {
    for (int i = 0; i < ScrapeHistory.scrapesIn(period); i++) {
      scrape();
    }
  }

  private void scrapeAndRepeatCycle() {
    scrapeFor(CYCLE);
    history.repeat(CYCLE, LENGTH);
  }

  /**
   * Checks that no other alert ever fires, and that these alerts fire throughout the last ten
   * minutes.
   *
   * @param alerts each alert's name, followed by the node that it names, if any
   */
  private void assertAlerts(String... alerts) throws IOException {
    String samples =
        Stream.of(alerts)
            .map(alert -> alert.replace(" ", "\", instance=\""))
            .map("{labels: '{alertname=\"%s\"}', value: 1}"::formatted)
            .collect(Collectors.joining(", ", "[", "]"));
    promtool.test(
        """
        rule_files: [prometheus-rules.yml]
        evaluation_interval: 15s
        tests:
          - interval: %ss
            input_series: %s
            promql_expr_test:
              - expr: group by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[1h]))
                eval_time: 30m
                exp_samples: &expected %s
              - expr: group by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[10m]) >= 40)
                eval_time: 30m
                exp_samples: *expected
        """
            .formatted(
                ScrapeHistory.INTERVAL.toSeconds(),
                history.inputSeries(Repository.read("docs/operate/" + Promtool.RULES)),
                samples));
  }
}
