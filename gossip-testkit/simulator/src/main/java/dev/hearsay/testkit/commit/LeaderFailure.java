// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.function.Function;

/** A way in which a leader, or a node that would take its place, fails to supply blocks. */
public enum LeaderFailure {
  DEAD,
  FROZEN,
  REFUSED_BY_ORDERERS,
  CUT_OFF,
  HUNG_DISK,
  NOT_FORWARDING,
  HUNG_ORDERER,

  /**
   * A firewall forgets the node's links to its peers, and all nodes' connections to the orderers.
   * New connections work.
   */
  FORGOTTEN_CONNECTIONS,

  /** The node's orderer answers, but gets no new blocks. */
  LAGGING_ORDERER,

  /** All packets between the node and the orderers are lost. The connections survive that. */
  LOST_PACKETS;

  /**
   * Starts the failure, and returns the action that ends it.
   *
   * @param length the time after which a hung disk recovers
   * @param crash kills a node, and returns the action that restarts it
   */
  public Runnable inject(
      SimulatedCommitter at, Duration length, Function<SimulatedNode, Runnable> crash) {
    return switch (this) {
      case DEAD -> crash.apply(at.node());
      case FROZEN -> at.node().pause();
      case REFUSED_BY_ORDERERS -> at.stopOrderers();
      case CUT_OFF -> at.orderers().silence();
      case HUNG_DISK -> {
        at.hangDisk(length, () -> {});
        yield () -> {};
      }
      case NOT_FORWARDING -> at.stopForwarding();
      case HUNG_ORDERER -> at.hangOrderer();
      case FORGOTTEN_CONNECTIONS -> at.forgetConnections();
      case LAGGING_ORDERER -> at.lagOrderer();
      case LOST_PACKETS -> at.orderers().losePackets();
    };
  }
}
