// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The state shared by the faults of one {@link FaultInjector}. */
final class FaultContext {

  private static final Duration LONGER_THAN_ANY_RUN = Duration.ofDays(3_650);

  private final Simulation simulation;
  private final Consumer<SimulatedNode> starter;
  private final Downtime downtime;
  private final ChannelUpdates channelUpdates;
  private final Map<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);
  private int names;

  FaultContext(Simulation simulation, Consumer<SimulatedNode> starter) {
    this.simulation = simulation;
    this.starter = starter;
    this.downtime = new Downtime(simulation, this::start);
    this.channelUpdates = new ChannelUpdates(simulation);
  }

  /** Starts a node and gives it any channel configurations that faults have changed. */
  void start(SimulatedNode node) {
    starter.accept(node);
    channelUpdates.sendTo(node);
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

  /** Returns the channel configurations that faults have changed. */
  ChannelUpdates channelUpdates() {
    return channelUpdates;
  }

  // ---- nodes

  /** Returns the first of a fault's nodes. */
  SimulatedNode target(Fault fault) {
    return simulation.node(fault.nodes().getFirst());
  }

  /** Returns the names of all nodes other than the fault's nodes. */
  List<String> others(Fault fault) {
    return simulation.nodes().stream()
        .map(SimulatedNode::name)
        .filter(name -> !fault.concerns(name))
        .toList();
  }

  // ---- identities

  /** Returns a name that no participant is using yet. */
  String newName(String prefix) {
    names++;
    return prefix + names;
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

  /** Returns the random stream for one fault. */
  Randomness randomness(Fault fault) {
    return simulation.randomness("fault " + fault);
  }

  /** Counts one actual effect of a fault. */
  void count(FaultKind kind) {
    count(kind, 1);
  }

  /** Counts zero or more actual effects of a fault. */
  void count(FaultKind kind, long times) {
    if (times > 0) {
      counts.merge(kind, times, Long::sum);
    }
  }

  Map<FaultKind, Long> counts() {
    return Collections.unmodifiableMap(counts);
  }
}
