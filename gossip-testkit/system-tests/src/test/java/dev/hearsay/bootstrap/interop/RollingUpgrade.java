// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.FabricNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.fixtures.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.core.ConditionFactory;

/**
 * Starts node processes on the previous release, upgrades them one at a time, and rolls the first
 * node back. A node keeps its configuration and its data directory, and misses blocks while it is
 * down.
 *
 * <p>All other nodes run the previous release when the first node is upgraded, and the current
 * release when it is rolled back. Nodes therefore catch up across releases in both directions.
 */
final class RollingUpgrade implements AutoCloseable {
  static final int NODES = 3;
  static final int SMALL_BLOCK_BYTES = 1_000;

  /** Nodes split a block of this size into parts. */
  static final int LARGE_BLOCK_BYTES = 2_000_000;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MISSED_BLOCKS = 2;

  private final List<HearsayPeer> nodes;
  private final Path genesis;
  private final Map<String, String> settings;
  private final Map<HearsayPeer, ChildProcess> running = new LinkedHashMap<>();

  /** The part of an upgrade that depends on the kind of network. */
  interface Traffic {
    /** Adds a block to the channel while the given node is running. */
    void addBlock(HearsayPeer node) throws InterruptedException;

    /** Returns the number of blocks in the channel. */
    long height();

    /** Checks the network and adds blocks, when all nodes see each other and have all blocks. */
    void check() throws InterruptedException;
  }

  /**
   * Prepares an upgrade of nodes that have not been started.
   *
   * @param settings environment variables for every node
   */
  RollingUpgrade(List<HearsayPeer> nodes, Path genesis, Map<String, String> settings) {
    this.nodes = List.copyOf(nodes);
    this.genesis = genesis;
    this.settings = Map.copyOf(settings);
  }

  void run(Traffic traffic) throws InterruptedException {
    nodes.forEach(node -> start(node, Release.PREVIOUS));
    checkStep("all nodes run " + Release.PREVIOUS, traffic);
    for (HearsayPeer node : nodes) {
      restart(node, Release.CURRENT, traffic);
    }
    restart(nodes.getFirst(), Release.PREVIOUS, traffic);
  }

  private void start(HearsayPeer node, Release release) {
    String data = node.configuration().resolveSibling("data").toString();
    running.put(
        node,
        node.process(release.hearsay())
            .arguments("--channel", CHANNEL + "=" + genesis)
            .environment(settings)
            .environment(Map.of("CORE_PEER_FILESYSTEMPATH", data, "HEARSAY_LOG_LEVEL", "DEBUG"))
            .start());
  }

  private void restart(HearsayPeer node, Release release, Traffic traffic)
      throws InterruptedException {
    String step = node.member().name() + " restarts on " + release;
    long stored = height(node);
    Objects.requireNonNull(running.remove(node)).stop();
    for (int i = 0; i < MISSED_BLOCKS; i++) {
      traffic.addBlock(running.keySet().iterator().next());
    }
    awaitHeight(step, traffic.height());

    start(node, release);

    assertThat(awaitNode(step).until(() -> height(node), height -> height > 0))
        .as("the height of the ledger when " + step)
        .isGreaterThanOrEqualTo(stored);
    checkStep(step, traffic);
  }

  private void checkStep(String step, Traffic traffic) throws InterruptedException {
    // No new block is added yet, so a restarted node has to notice that it is behind.
    awaitHeight(step, traffic.height());
    for (HearsayPeer node : nodes) {
      awaitNode(step + ": " + node.member().name() + " sees the other nodes")
          .until(() -> peerNames(node).size(), count -> count == nodes.size() - 1);
    }
    traffic.check();
    awaitHeight(step, traffic.height());
    for (HearsayPeer node : nodes) {
      assertThat(node.firstBlock()).as(step + ": no block is skipped").isZero();
      assertThat(node.lastHash()).as(step).isEqualTo(nodes.getFirst().lastHash());
    }
  }

  /** Waits until every running node has a ledger of this height. */
  void awaitHeight(String step, long expected) {
    for (HearsayPeer node : running.keySet()) {
      awaitNode(step + ": " + node.member().name() + " has " + expected + " blocks")
          .until(() -> height(node), height -> height == expected);
    }
  }

  /** Ignores the errors of a node whose admin API is not available yet. */
  private ConditionFactory awaitNode(String description) {
    return await(description)
        .atMost(TIMEOUT)
        .failFast(
            description + ": a node has exited",
            () -> !running.values().stream().allMatch(ChildProcess::isAlive))
        .ignoreExceptionsInstanceOf(AdminException.class);
  }

  FabricLog log(HearsayPeer node) {
    return new FabricLog(Objects.requireNonNull(running.get(node)));
  }

  /** Returns the number of nodes that consider themselves the organization's leader. */
  int leaders() throws InterruptedException {
    int leaders = 0;
    for (HearsayPeer node : nodes) {
      leaders += Boolean.TRUE.equals(node.channelStatus().get("leads")) ? 1 : 0;
    }
    return leaders;
  }

  /** Returns the names of the upgrade's nodes that a node sees in the channel. */
  private List<String> peerNames(HearsayPeer node) throws InterruptedException {
    List<?> peers = (List<?>) Objects.requireNonNull(node.channelStatus().get("peers"));
    return peers.stream()
        .map(peer -> String.valueOf(((Map<?, ?>) peer).get("name")))
        .filter(name -> nodes.stream().anyMatch(other -> other.member().name().equals(name)))
        .toList();
  }

  private static long height(HearsayPeer node) throws InterruptedException {
    try (AdminClient client = new AdminClient(node.admin())) {
      return client.ledger(CHANNEL).height();
    }
  }

  @Override
  public void close() {
    running.values().forEach(ChildProcess::stop);
  }
}
