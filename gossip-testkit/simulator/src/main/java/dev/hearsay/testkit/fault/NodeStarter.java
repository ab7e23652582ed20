// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.simulation.SimulatedNode;

/** Starts nodes after a fault in the same way as before it. */
@FunctionalInterface
@InternalApi
public interface NodeStarter {

  /**
   * Starts a node that does not run, and gives it its bootstrap peers, channels and ledger heights.
   */
  void start(SimulatedNode node);
}
