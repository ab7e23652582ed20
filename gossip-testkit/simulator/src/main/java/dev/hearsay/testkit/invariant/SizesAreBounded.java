// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that every queue and table in a node stays within its limit. Each node is checked once
 * every {@value #INTERVAL} steps, which is often enough to catch unbounded growth. The check is
 * postponed while the node has queued inputs, because handling them may remove expired entries.
 */
final class SizesAreBounded extends Invariant {

  static final int INTERVAL = 512;

  private final Set<String> due = new HashSet<>();

  SizesAreBounded(ViolationReporter reporter) {
    super("every queue and table is within its bound", reporter);
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if (node.steps() % INTERVAL == 0) {
      due.add(node.name());
    }
    if (node.waitingInputs() == 0 && due.remove(node.name())) {
      check(node);
    }
  }

  /** Checks a running node immediately. */
  void check(SimulatedNode node) {
    node.usages().forEach(usage -> check(node.name(), usage));
  }

  void check(String node, ResourceUsage usage) {
    if (!usage.isWithinBound()) {
      report(node + " has " + usage.used() + " " + usage.name() + ", not " + usage.bound(), node);
    }
  }
}
