// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Injects a schedule of faults into a simulation and counts their actual effects. */
@InternalApi
public final class FaultInjector {

  private static final Map<FaultKind, FaultAction> ACTIONS = actions();

  private final Simulation simulation;
  private final FaultContext context;
  private final Map<FaultKind, FaultAction> actions = new EnumMap<>(ACTIONS);
  private final List<Fault> active = new ArrayList<>();

  /**
   * Creates an injector with no faults scheduled.
   *
   * @param starter restarts nodes that were down
   */
  public FaultInjector(Simulation simulation, NodeStarter starter) {
    this.simulation = simulation;
    this.context = new FaultContext(simulation, starter);
  }

  /**
   * Enables faults in the commit path, which is the code that writes blocks to a node's ledger.
   *
   * @param hosts the machines of all nodes
   */
  public void enableCommitFaults(List<SimulatedHost> hosts) {
    actions.putAll(CommitFaults.all(hosts));
  }

  private static Map<FaultKind, FaultAction> actions() {
    Map<FaultKind, FaultAction> all = new EnumMap<>(FaultKind.class);
    all.putAll(LinkFaults.all());
    all.putAll(PartitionFaults.all());
    all.putAll(NodeFaults.all());
    all.putAll(IdentityFaults.all());
    all.putAll(AdversaryFaults.all());
    all.putAll(EmbedderFaults.all());
    return Collections.unmodifiableMap(all);
  }

  /** Returns the kinds of faults that can be injected into nodes that do not commit blocks. */
  public static Set<FaultKind> kinds() {
    return Collections.unmodifiableSet(EnumSet.copyOf(ACTIONS.keySet()));
  }

  /**
   * Returns the kinds of faults that can be injected into nodes that commit blocks. The result
   * excludes {@code CA_CHANGE} and {@code CARELESS_EMBEDDER}, because these faults configure a
   * channel directly instead of through a configuration block.
   */
  public static Set<FaultKind> kindsWithCommits() {
    Set<FaultKind> kinds = EnumSet.copyOf(ACTIONS.keySet());
    kinds.addAll(CommitFaults.KINDS);
    kinds.removeAll(List.of(FaultKind.CA_CHANGE, FaultKind.CARELESS_EMBEDDER));
    return Collections.unmodifiableSet(kinds);
  }

  /** Returns the kinds of faults that only a scenario with commits can simulate. */
  @InternalApi
  public static List<FaultKind> commitKinds() {
    return CommitFaults.KINDS;
  }

  /** Schedules all the given faults, relative to the current time. */
  public void inject(FaultSchedule schedule) {
    schedule.faults().forEach(this::plan);
  }

  private void plan(Fault fault) {
    FaultAction action = actions.get(fault.kind());
    if (action == null) {
      throw new IllegalArgumentException(fault.kind() + " is not implemented");
    }
    simulation.plan(
        fault.begin(),
        () -> {
          active.add(fault);
          Runnable undo = action.begin(context, fault);
          simulation.plan(
              fault.length(),
              () -> {
                undo.run();
                active.remove(fault);
              });
        });
  }

  /** Starts a node that missed the earlier faults, giving it the current channel configurations. */
  public void start(SimulatedNode node) {
    context.start(node);
  }

  /** Returns the faults that are currently active. */
  public List<Fault> active() {
    return List.copyOf(active);
  }

  /** Returns the number of actual effects for each kind of fault. */
  public Map<FaultKind, Long> counts() {
    return context.counts();
  }
}
