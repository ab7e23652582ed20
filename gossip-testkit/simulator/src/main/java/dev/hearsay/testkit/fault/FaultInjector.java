// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Injects the faults of a schedule into a simulation, and counts their real effects. */
@InternalApi
public final class FaultInjector {

  private static final Map<FaultKind, FaultAction> ACTIONS = actions();

  private final Simulation simulation;
  private final FaultContext context;
  private final Map<FaultKind, FaultAction> actions = new EnumMap<>(ACTIONS);
  private final List<Fault> active = new ArrayList<>();

  /**
   * An injector without faults.
   *
   * @param starter starts nodes that were down
   */
  public FaultInjector(Simulation simulation, NodeStarter starter) {
    this.simulation = simulation;
    this.context = new FaultContext(simulation, starter);
  }

  /**
   * Enables the faults of the commit path.
   *
   * @param committers finds the committer of a node
   */
  public void enableCommitFaults(Function<SimulatedNode, SimulatedCommitter> committers) {
    actions.putAll(CommitFaults.all(committers));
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

  /** The kinds of faults that can be injected without the commit path. */
  public static Set<FaultKind> kinds() {
    return Collections.unmodifiableSet(EnumSet.copyOf(ACTIONS.keySet()));
  }

  /**
   * The kinds of faults for nodes that run the commit path. They exclude the two that configure a
   * channel outside of its chain.
   */
  public static Set<FaultKind> kindsWithCommits() {
    Set<FaultKind> kinds = EnumSet.copyOf(ACTIONS.keySet());
    kinds.addAll(CommitFaults.KINDS);
    kinds.removeAll(List.of(FaultKind.CA_CHANGE, FaultKind.CARELESS_EMBEDDER));
    return Collections.unmodifiableSet(kinds);
  }

  /** Plans all faults of a schedule, which starts now. */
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
          FaultAction.Undo undo = action.begin(context, fault);
          simulation.plan(
              fault.length(),
              () -> {
                undo.end();
                active.remove(fault);
              });
        });
  }

  /** Starts a node that has missed the faults so far, with the present channel configurations. */
  public void start(SimulatedNode node) {
    context.start(node);
  }

  /** The faults that have begun and not ended. */
  public List<Fault> active() {
    return List.copyOf(active);
  }

  /** How many real effects faults of each kind had. */
  public Map<FaultKind, Long> counts() {
    return context.counts();
  }
}
