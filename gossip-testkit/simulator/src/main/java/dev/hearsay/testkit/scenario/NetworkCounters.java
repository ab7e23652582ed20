// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** Counts events across all nodes. */
final class NetworkCounters implements SimulationListener {

  private final Map<Rejection, Long> rejections = new EnumMap<>(Rejection.class);
  private final long warmup;
  private long blockCopies;
  private long messagesLost;

  /**
   * Creates counters that start at zero.
   *
   * @param warmup the number of the last warm-up block; copies of blocks up to this number are not
   *     counted
   */
  NetworkCounters(long warmup) {
    this.warmup = warmup;
  }

  /** Counts a message that was lost on a lossy link. */
  void countLoss() {
    messagesLost++;
  }

  long messagesLost() {
    return messagesLost;
  }

  /**
   * Returns the number of block copies that were pushed, plus the number that were pulled and then
   * delivered.
   */
  long blockCopies() {
    return blockCopies;
  }

  Map<Rejection, Long> rejections() {
    return Collections.unmodifiableMap(rejections);
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.Rejected rejected) {
      rejections.merge(rejected.reason(), 1L, Long::sum);
    } else if (event instanceof GossipEvent.BlockPushed pushed && pushed.number() > warmup) {
      blockCopies += pushed.copies();
    } else if (event instanceof GossipEvent.BlockDelivered delivered
        && delivered.route() == BlockRoute.PULLED
        && delivered.number() > warmup) {
      blockCopies++;
    }
  }
}
