// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.http.map.Observation;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports each time that a node restarts a peer's expiration timeout. This class watches the nodes'
 * membership rather than their messages, because heartbeats also arrive inside other messages, and
 * because a node does not accept every heartbeat that it receives.
 */
public final class TimeoutObserver implements SimulationListener {
  private final SimulationObserver observer;
  private final Map<String, Membership> memberships = new HashMap<>();

  /** The live members that one node knew after its last step, and their newest heartbeats. */
  private static final class Membership {
    private final Map<PkiId, Envelope> heartbeats = new HashMap<>();
    private List<NetworkMember> alive = List.of();
  }

  /** Creates a listener that reports to the given observer. */
  public TimeoutObserver(SimulationObserver observer) {
    this.observer = observer;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Unchanged parts of a view are the same objects.
  public void stepped(SimulatedNode node, Input input) {
    if (!node.isRunning()) {
      return;
    }
    Membership known = memberships.computeIfAbsent(node.name(), _ -> new Membership());
    List<NetworkMember> alive = node.view().alive();
    if (alive == known.alive) {
      return;
    }
    for (int i = 0; i < alive.size(); i++) {
      NetworkMember member = alive.get(i);
      if (i >= known.alive.size() || member != known.alive.get(i)) {
        Envelope previous = known.heartbeats.put(member.pkiId(), member.envelope());
        if (previous == null || !previous.isCopyOf(member.envelope())) {
          observer.add(node.pkiId(), new Observation.Heard(member.pkiId()));
        }
      }
    }
    known.alive = alive;
  }

  @Override
  public void stopped(SimulatedNode node) {
    memberships.remove(node.name());
  }
}
