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
 * What the demo shows at one moment: of each node the {@link NodeSummary}, as on the live map, and
 * what only the one who runs the network knows of it.
 *
 * @param uptime since the first node was started
 * @param nodes in the order of their start
 */
record DemoSnapshot(Duration uptime, List<Node> nodes) {

  /** Keeps an unmodifiable copy. */
  DemoSnapshot {
    nodes = List.copyOf(nodes);
  }

  /**
   * One node.
   *
   * @param name its unique name
   * @param org its organization
   * @param id its PKI-ID
   * @param state what it does now
   */
  record Node(String name, OrgId org, PkiId id, State state) {}

  /** What a node does. */
  sealed interface State {
    /** It does not run. */
    record Stopped() implements State {}

    /** It is paused, so nobody can ask it for anything. */
    record Paused() implements State {}

    /**
     * It runs.
     *
     * @param summary what it knows
     * @param uptime since its last start
     * @param messagesPerSecond sent and received, averaged over three seconds
     * @param latestMillis the latency of the latest block; NaN if there is none
     */
    record Running(
        NodeSummary summary, Duration uptime, double messagesPerSecond, double latestMillis)
        implements State {}
  }

  /**
   * The state of a network now.
   *
   * @param beginNanos when its first node was started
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
