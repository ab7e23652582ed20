// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks all invariants after every event of a simulation, and keeps the first {@link
 * #MAX_VIOLATIONS} violations.
 */
@InternalApi
public final class Invariants {

  /** The maximum number of violations that are kept. */
  public static final int MAX_VIOLATIONS = 10;

  private final Simulation simulation;
  private final Supplier<Violation.Run> run;
  private final Consumer<Violation> onViolation;
  private final RecentEvents recent;
  private final NoFalseDeaths falseDeaths;
  private final DropsAreCounted drops;
  private final SizesAreBounded sizes;
  private final List<SimulationListener> listeners;
  private final List<Violation> violations = new ArrayList<>();

  /**
   * Creates the invariants. Checking begins once the {@link #listeners()} are added to the
   * simulation.
   *
   * @param expected the state that nodes are compared against
   * @param run supplies a description of the run when a violation occurs
   * @param onViolation called immediately for each violation that is kept
   */
  public Invariants(
      Simulation simulation,
      ExpectedState expected,
      Supplier<Violation.Run> run,
      Consumer<Violation> onViolation) {
    this.simulation = simulation;
    this.run = run;
    this.onViolation = onViolation;
    this.recent = new RecentEvents(simulation);
    this.falseDeaths = new NoFalseDeaths(simulation, expected, this::report);
    this.drops = new DropsAreCounted(this::report);
    this.sizes = new SizesAreBounded(this::report);
    this.listeners =
        List.of(
            recent,
            new NoEndpointLeak(simulation, this::report),
            new NoChannelLeak(simulation, expected, this::report),
            new OnlyVerifiedIsDelivered(expected, this::report),
            new DeliveredOnce(this::report),
            falseDeaths,
            drops,
            sizes,
            new AliveTimestampsIncrease(this::report),
            new NoStaleRelay(this::report),
            new ResponsesAreSolicited(this::report),
            new OnlyVerifiedIsRelayed(simulation, this::report),
            new NoOutputAfterStop(this::report));
  }

  /** Returns the listeners that must be added to the simulation. */
  public List<SimulationListener> listeners() {
    return listeners;
  }

  /**
   * Checks the properties that must hold once the network has had time to finish all work in
   * progress.
   */
  public void checkAtRest() {
    drops.checkAtRest();
    simulation.nodes().stream().filter(SimulatedNode::isRunning).forEach(sizes::check);
  }

  /**
   * Reports a violation. This method is also the {@link ViolationReporter} for checks that only
   * some runs use.
   */
  public void report(String rule, String detail, String... nodes) {
    if (violations.size() < MAX_VIOLATIONS) {
      boolean isFirst = violations.stream().noneMatch(before -> before.rule().equals(rule));
      List<String> events = isFirst ? recent.of(nodes) : List.of();
      Violation violation = new Violation(rule, detail, simulation.elapsed(), run.get(), events);
      violations.add(violation);
      onViolation.accept(violation);
    }
  }

  /** Returns the first violations, in the order in which they occurred. */
  public List<Violation> violations() {
    return List.copyOf(violations);
  }

  /**
   * Returns how many times one node declared another dead while no fault affected either of them.
   */
  public long falseDeaths() {
    return falseDeaths.count();
  }
}
