// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.testkit.scenario.ScenarioReport.MembershipSample;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Counts the ordered pairs of running nodes in which the first node has the second in its
 * membership view. This class also computes how many such pairs there should be. Both counts are
 * updated from events and recorded as a timeline.
 */
final class MembershipTimeline implements SimulationListener {

  private final Supplier<Duration> clock;
  private final Duration resolution;

  /** The members that each running node considers alive. */
  private final Map<String, Set<PkiId>> alive = new HashMap<>();

  private final Map<PkiId, SimulatedNode> running = new HashMap<>();

  /**
   * The number of running nodes that consider each member alive, whether or not that member is
   * running.
   */
  private final Map<PkiId, Integer> observers = new HashMap<>();

  private final List<MembershipSample> samples = new ArrayList<>();
  private int known;
  private int entitled;

  /**
   * Creates an empty timeline.
   *
   * @param resolution the sampling interval; only the last change in each interval is recorded
   */
  MembershipTimeline(Supplier<Duration> clock, Duration resolution) {
    this.clock = clock;
    this.resolution = resolution;
  }

  /** Returns whether each running node sees every running node that it is entitled to see. */
  boolean isComplete() {
    return known == entitled;
  }

  List<MembershipSample> samples() {
    return List.copyOf(samples);
  }

  @Override
  public void started(SimulatedNode node) {
    entitled += entitledPairs(node);
    alive.put(node.name(), new HashSet<>());
    running.put(node.pkiId(), node);
    known += observers.getOrDefault(node.pkiId(), 0);
    record();
  }

  @Override
  public void stopped(SimulatedNode node) {
    Set<PkiId> members = alive.remove(node.name());
    if (members == null) {
      return;
    }
    running.remove(node.pkiId());
    entitled -= entitledPairs(node);
    known -= observers.getOrDefault(node.pkiId(), 0);
    members.forEach(this::removeObserver);
    record();
  }

  /**
   * Counts the ordered pairs in which the first node is entitled to see the second. Only pairs that
   * consist of the given node and another running node are considered.
   */
  private int entitledPairs(SimulatedNode node) {
    return 2
        * (int)
            running.values().stream()
                .filter(other -> ScenarioNodes.isEntitled(node, other))
                .count();
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case GossipEvent.MemberAlive(var peer, var _, var _) -> add(node, peer);
      case GossipEvent.MemberDead(var peer, var _, var _) -> remove(node, peer);
      case GossipEvent.MemberForgotten(var peer, var _) -> remove(node, peer);
      default -> {}
    }
  }

  private void add(SimulatedNode node, PkiId peer) {
    Set<PkiId> members = alive.get(node.name());
    if (members != null && members.add(peer)) {
      observers.merge(peer, 1, Integer::sum);
      known += running.containsKey(peer) ? 1 : 0;
      record();
    }
  }

  private void remove(SimulatedNode node, PkiId peer) {
    Set<PkiId> members = alive.get(node.name());
    if (members != null && members.remove(peer)) {
      removeObserver(peer);
      record();
    }
  }

  private void removeObserver(PkiId peer) {
    observers.computeIfPresent(peer, (_, count) -> count == 1 ? null : count - 1);
    known -= running.containsKey(peer) ? 1 : 0;
  }

  private void record() {
    Duration at = resolution.multipliedBy(clock.get().dividedBy(resolution));
    if (!samples.isEmpty() && samples.getLast().at().equals(at)) {
      samples.removeLast();
    }
    samples.add(new MembershipSample(at, known, entitled));
  }
}
