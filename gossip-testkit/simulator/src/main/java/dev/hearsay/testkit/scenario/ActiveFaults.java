// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks which nodes are currently affected by faults, and may therefore legitimately be declared
 * dead.
 *
 * @param schedule the faults, with times relative to the start of the simulation
 * @param aftermath how long a fault keeps affecting nodes after it ends
 */
record ActiveFaults(Simulation simulation, FaultSchedule schedule, Duration aftermath) {

  /**
   * The faults in which an adversary or an application misbehaves. These faults do not justify
   * declaring a node dead.
   */
  private static final Set<FaultKind> WITHOUT_EFFECT_ON_MEMBERSHIP =
      Collections.unmodifiableSet(
          EnumSet.of(
              FaultKind.FORGED_SIGNATURES,
              FaultKind.REPLAYED_ALIVE,
              FaultKind.STALE_TIMESTAMPS,
              FaultKind.FUTURE_TIMESTAMPS,
              FaultKind.EQUIVOCATING_HEIGHTS,
              FaultKind.DIGEST_LIES,
              FaultKind.REQUEST_FLOOD,
              FaultKind.NONSENSE,
              FaultKind.ENDPOINT_PROBING,
              FaultKind.CARELESS_EMBEDDER,
              FaultKind.LYING_ORDERER,
              FaultKind.LYING_HISTORY,
              FaultKind.HUNG_DISK,
              FaultKind.SLOW_CONSUMER,
              FaultKind.ORDERER_OUTAGE));

  /** The faults that affect only one of a node's channels. */
  private static final Set<FaultKind> OF_ONE_CHANNEL =
      Set.of(FaultKind.FULL_DISK, FaultKind.HUNG_DISK, FaultKind.SLOW_CONSUMER);

  private static final Set<FaultKind> OF_AN_ORGANIZATION =
      Set.of(FaultKind.CA_CHANGE, FaultKind.DEPOSED_LEADER, FaultKind.FAILED_LEADER);

  /** The faults that take nodes out of service, but leave the links between the others intact. */
  private static final Set<FaultKind> OUTAGES =
      Set.of(
          FaultKind.FAILED_LEADER,
          FaultKind.CRASH,
          FaultKind.RESTART,
          FaultKind.PAUSE,
          FaultKind.CRASH_IN_COMMIT,
          FaultKind.HUNG_DISK,
          FaultKind.FULL_DISK);

  /** Returns whether the only faults that still have an effect are outages of nodes. */
  boolean areOnlyOutages() {
    return schedule.faults().stream()
        .allMatch(fault -> OUTAGES.contains(fault.kind()) || !isActive(fault, aftermath));
  }

  /** Returns the names of the nodes that currently have a fault. */
  Set<String> nodes() {
    Duration now = simulation.elapsed();
    return schedule.faults().stream()
        .filter(fault -> fault.begin().compareTo(now) <= 0 && now.compareTo(fault.end()) < 0)
        .flatMap(fault -> fault.nodes().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  boolean affect(SimulatedNode node) {
    return schedule.faults().stream()
        .filter(fault -> !WITHOUT_EFFECT_ON_MEMBERSHIP.contains(fault.kind()))
        .anyMatch(fault -> isActive(fault, aftermath) && affects(fault, node));
  }

  /** Returns whether a current fault may keep a node from passing blocks in all of its channels. */
  boolean obstruct(SimulatedNode node) {
    return schedule.faults().stream()
        .filter(fault -> !OF_ONE_CHANNEL.contains(fault.kind()))
        .anyMatch(fault -> isActive(fault, Duration.ZERO) && affects(fault, node));
  }

  private boolean isActive(Fault fault, Duration extension) {
    Duration now = simulation.elapsed();
    return fault.begin().compareTo(now) <= 0 && now.compareTo(fault.end().plus(extension)) <= 0;
  }

  /**
   * Returns whether a fault affects a node. A partition affects all nodes, because many heartbeats
   * are forwarded through other nodes, which may be on the far side of the partition. A CA change
   * affects all nodes in the organization, and any of them may be the leader.
   */
  private boolean affects(Fault fault, SimulatedNode node) {
    return fault.concerns(node.name())
        || fault.kind().reach() != FaultKind.Reach.ONE
        || (OF_AN_ORGANIZATION.contains(fault.kind())
            && fault.nodes().stream()
                .anyMatch(name -> simulation.node(name).org().equals(node.org())));
  }
}
