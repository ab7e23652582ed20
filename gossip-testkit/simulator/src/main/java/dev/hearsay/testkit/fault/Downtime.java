// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps nodes down for the duration of their faults. A node restarts when the last of its faults
 * ends.
 */
final class Downtime {

  /**
   * The delay between the request to stop a node and the exit of its process. The delay is longer
   * than the timeouts that the node sets for in-flight messages.
   */
  private static final Duration EXIT_DELAY = Duration.ofSeconds(4);

  private final Simulation simulation;
  private final Consumer<SimulatedNode> starter;
  private final Map<String, Integer> faults = new HashMap<>();

  Downtime(Simulation simulation, Consumer<SimulatedNode> starter) {
    this.simulation = simulation;
    this.starter = starter;
  }

  /** Kills a node and keeps it down until the fault ends. */
  Runnable crash(SimulatedNode node) {
    node.kill();
    return keepDown(node);
  }

  /**
   * Stops a node gracefully and keeps it down until the fault ends. The process keeps running for a
   * few more seconds so that the simulation can detect any output that the node produces after
   * stopping.
   */
  Runnable stop(SimulatedNode node) {
    if (node.isRunning()) {
      int start = node.starts();
      node.stop();
      simulation.plan(
          EXIT_DELAY,
          () -> {
            if (node.starts() == start) {
              node.kill();
            }
          });
    }
    return keepDown(node);
  }

  private Runnable keepDown(SimulatedNode node) {
    faults.merge(node.name(), 1, Integer::sum);
    return () -> {
      if (faults.merge(node.name(), -1, Integer::sum) == 0) {
        node.kill();
        starter.accept(node);
      }
    };
  }

  /**
   * Gives a node a new identity. A running node is restarted now, and a stopped node uses the
   * identity when it next starts.
   */
  void renew(SimulatedNode node, ValidatedIdentity identity) {
    boolean isRunning = node.isRunning();
    if (isRunning) {
      node.stop();
    }
    node.kill();
    node.renew(identity);
    if (isRunning) {
      starter.accept(node);
    }
  }
}
