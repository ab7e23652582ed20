// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.simulation.SimulatedNode;

/** Restarts nodes after a fault in the same way that they were originally started. */
@FunctionalInterface
@InternalApi
public interface NodeStarter {

  /** Starts a stopped node and gives it its bootstrap peers, channels and ledger heights. */
  void start(SimulatedNode node);
}
