// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** One fault that is being injected, and the operations that all kinds of faults are built from. */
final class FaultContext {

  private static final Duration LONGER_THAN_ANY_RUN = Duration.ofDays(3_650);

  private final Fault fault;
  private final Simulation simulation;
  private final Downtime downtime;
  private final Map<FaultKind, Long> counts;
  private final IntSupplier serials;

  /**
   * Creates the context of a fault. All faults of a simulation share the other arguments.
   *
   * @param serials supplies a different number for each call
   */
  FaultContext(
      Fault fault,
      Simulation simulation,
      Downtime downtime,
      Map<FaultKind, Long> counts,
      IntSupplier serials) {
    this.fault = fault;
    this.simulation = simulation;
    this.downtime = downtime;
    this.counts = counts;
    this.serials = serials;
  }

  Fault fault() {
    return fault;
  }

  Simulation simulation() {
    return simulation;
  }

  /** Runs an action after a delay. */
  void plan(Duration delay, Runnable action) {
    simulation.plan(delay, action);
  }

  /** Returns the helper that stops, crashes and restarts nodes. */
  Downtime downtime() {
    return downtime;
  }

  // ---- nodes

  /** Returns the first of the fault's nodes. */
  SimulatedNode target() {
    return simulation.node(fault.nodes().getFirst());
  }

  /** Returns the names of all nodes other than the fault's nodes. */
  List<String> others() {
    return simulation.nodes().stream()
        .map(SimulatedNode::name)
        .filter(name -> !fault.concerns(name))
        .toList();
  }

  /** Kills the target and keeps it down until the returned action runs. */
  Runnable crash() {
    return downtime.crash(target());
  }

  // ---- identities

  /** Returns a name that no participant is using yet. */
  String newName(String prefix) {
    return prefix + serials.getAsInt();
  }

  /** Issues an identity for a participant that is not a {@link SimulatedNode}. */
  ValidatedIdentity newIdentity(OrgId org, String name) {
    return simulation.authority().newIdentity(org, name, after(LONGER_THAN_ANY_RUN));
  }

  /** Issues a new identity for a node, with a PKI-ID that has not been used before. */
  ValidatedIdentity newIdentity(SimulatedNode node) {
    return expiringIdentity(node, LONGER_THAN_ANY_RUN);
  }

  /** Issues a new identity for a node, with a certificate that expires after {@code validity}. */
  ValidatedIdentity expiringIdentity(SimulatedNode node, Duration validity) {
    String name = newName(node.name() + "/");
    return simulation.authority().newIdentity(node.org(), name, after(validity));
  }

  private Instant after(Duration duration) {
    return Simulation.EPOCH.plus(simulation.elapsed()).plus(duration);
  }

  // ---- randomness and counts

  /** Returns the fault's random stream. Each call starts the same stream from its beginning. */
  Randomness randomness() {
    return simulation.randomness("fault " + fault);
  }

  /** Counts one actual effect of the fault. */
  void count() {
    count(1);
  }

  /** Counts zero or more actual effects of the fault. */
  void count(long times) {
    if (times > 0) {
      counts.merge(fault.kind(), times, Long::sum);
    }
  }
}
