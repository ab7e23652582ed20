// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.report.NodeSummary;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.LocalNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The state that the demo shows at one point in time. For each node, the snapshot holds the same
 * {@link NodeSummary} as the live map, plus details that only the demo itself knows.
 *
 * @param uptime the time since the first node was started
 * @param nodes the nodes, in start order
 */
record DemoSnapshot(Duration uptime, List<Node> nodes) {

  DemoSnapshot {
    nodes = List.copyOf(nodes);
  }

  /**
   * One node in the snapshot.
   *
   * @param name the node's unique name
   * @param org the node's organization
   * @param id the node's PKI-ID
   * @param state the node's current state
   */
  record Node(String name, OrgId org, PkiId id, State state) {}

  /** The state of a node. */
  sealed interface State {
    /** The node is not running. */
    record Stopped() implements State {}

    /** The node is paused and cannot be queried. */
    record Paused() implements State {}

    /**
     * The node is running.
     *
     * @param summary the node's view of the network
     * @param uptime the time since the node was last started
     * @param messagesPerSecond the rate of sent and received messages, averaged over three seconds
     * @param latestMillis the latency of the latest block, or NaN if there is none
     */
    record Running(
        NodeSummary summary, Duration uptime, double messagesPerSecond, double latestMillis)
        implements State {}
  }

  /**
   * Takes a snapshot of a network.
   *
   * @param beginNanos the time at which the first node was started
   */
  static DemoSnapshot of(LocalNetwork network, long beginNanos, long nowNanos) {
    List<Node> nodes = new ArrayList<>();
    for (LocalNode node : network.nodes()) {
      String name = node.slot().name();
      double rate = node.statistics().messagesPerSecond(nowNanos);
      double latest = network.deliveries().latestMillis(name).orElse(Double.NaN);
      Duration uptime = Duration.ofNanos(node.uptimeNanos());
      State state =
          node.view()
              .<State>map(view -> new State.Running(NodeSummary.of(view), uptime, rate, latest))
              .orElseGet(State.Stopped::new);
      nodes.add(
          new Node(
              name, node.slot().org(), node.pkiId(), node.isPaused() ? new State.Paused() : state));
    }
    return new DemoSnapshot(Duration.ofNanos(nowNanos - beginNanos), nodes);
  }
}
