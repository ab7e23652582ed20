// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.trust.SigningQueue;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that the heartbeats that a node signs have strictly increasing timestamps between
 * restarts. Heartbeats may still be sent out of order, because some have to wait for a link.
 */
final class AliveTimestampsIncrease extends Invariant {

  private final Map<String, PeerTime> newest = new HashMap<>();

  AliveTimestampsIncrease(ViolationReporter reporter) {
    super("heartbeat timestamps increase", reporter);
  }

  @Override
  public void started(SimulatedNode node) {
    newest.remove(node.name());
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if (input instanceof Input.MessageSigned(SigningQueue.Signed signed)
        && signed.message().content() instanceof Content.AliveMessage alive) {
      check(node.name(), alive.time());
    }
  }

  private void check(String node, PeerTime time) {
    PeerTime former = newest.put(node, time);
    if (former != null && !time.isAfter(former)) {
      report(node + " signed " + time + " after " + former, node);
    }
  }
}
