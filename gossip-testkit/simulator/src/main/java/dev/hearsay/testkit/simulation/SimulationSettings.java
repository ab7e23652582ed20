// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import java.time.Duration;

/**
 * The settings of a simulation.
 *
 * @param seed the random seed; the same seed reproduces the same run
 * @param shortestLatency the minimum latency between two nodes
 * @param longestLatency the maximum latency; each message or control signal gets a random latency
 *     between the minimum and the maximum
 * @param longestOffload the maximum time until the result of an offloaded job arrives
 * @param node the settings that every node uses
 * @param strategies creates the strategy that each node uses to push blocks
 */
public record SimulationSettings(
    long seed,
    Duration shortestLatency,
    Duration longestLatency,
    Duration longestOffload,
    NodeSettings node,
    StrategyProvider strategies) {

  /** Checks that the latencies form a valid range. */
  public SimulationSettings {
    if (shortestLatency.isNegative() || longestLatency.compareTo(shortestLatency) < 0) {
      throw new IllegalArgumentException(
          "latency from " + shortestLatency + " to " + longestLatency + " is not a valid range");
    }
  }

  /** Creates settings in which the node settings select the strategy for pushing blocks. */
  public SimulationSettings(
      long seed,
      Duration shortestLatency,
      Duration longestLatency,
      Duration longestOffload,
      NodeSettings node) {
    this(
        seed,
        shortestLatency,
        longestLatency,
        longestOffload,
        node,
        node.push().strategyProvider());
  }

  /** Returns settings with default node settings and latencies of 1 to 5 ms. */
  public static SimulationSettings of(long seed) {
    return new SimulationSettings(
        seed,
        Duration.ofMillis(1),
        Duration.ofMillis(5),
        Duration.ofMillis(1),
        NodeSettings.defaults());
  }

  /**
   * Returns a copy with different node settings, which also select the strategy for pushing blocks.
   */
  public SimulationSettings withNode(NodeSettings other) {
    return new SimulationSettings(seed, shortestLatency, longestLatency, longestOffload, other);
  }

  /** Returns a copy with a different strategy for pushing blocks, either built-in or custom. */
  public SimulationSettings withStrategy(StrategyProvider other) {
    return new SimulationSettings(
        seed, shortestLatency, longestLatency, longestOffload, node, other);
  }
}
