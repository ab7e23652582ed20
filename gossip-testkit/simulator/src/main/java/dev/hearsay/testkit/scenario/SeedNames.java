// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One bootstrap name per organization, like a headless Service. A node gets a new address each time
 * it starts, and the order of the addresses changes with it. A node that is down stays listed.
 */
final class SeedNames {

  /** How long the first nodes run before the others are added. */
  static final Duration SCALE_UP_DELAY = Duration.ofSeconds(10);

  private static final int ONE_IN = 5;

  private final Simulation simulation;
  private final Randomness randomness;

  SeedNames(Simulation simulation) {
    this.simulation = simulation;
    this.randomness = simulation.randomness("seed names");
  }

  /** Returns whether a scenario has shared names, a scale-up and a rolling restart. */
  static boolean areUsedIn(ScenarioSettings settings) {
    ScenarioSettings.Faults faults = settings.faults();
    return settings.seed() % ONE_IN == ONE_IN - 1
        && faults.count() > 0
        && !faults.steady()
        && faults.kinds().containsAll(FaultInjector.kinds())
        && !settings.links().areLimited();
  }

  /** Starts a node whose only bootstrap peer is its organization's name. */
  void start(SimulatedNode node) {
    node.start();
    List<SimulatedNode> all = simulation.nodes();
    Map<String, Endpoint> addresses = new LinkedHashMap<>();
    for (SimulatedNode member :
        randomness.choose(
            all, all.size(), other -> other.starts() > 0 && other.org().equals(node.org()))) {
      addresses.put(member.name() + "/" + member.starts(), member.self().internalEndpoint());
    }
    Endpoint name = Endpoint.of(node.org().mspId() + ".internal", 7051);
    simulation.network().setAddresses(name, addresses);
    node.command(new Input.Command.Connect(new Seed.Bootstrap(name)));
  }

  /** Adds a restart of one node after another to a schedule. */
  static FaultSchedule withRollingRestart(
      FaultSchedule schedule, List<SimulatedNode> nodes, Duration within) {
    List<Fault> faults = new ArrayList<>(schedule.faults());
    Duration turn = within.dividedBy(nodes.size() + 1L);
    for (int i = 0; i < nodes.size() && faults.size() < FaultSchedule.MAX_FAULTS; i++) {
      Duration begin = turn.multipliedBy(i + 1L);
      faults.add(
          new Fault(
              FaultKind.RESTART,
              begin,
              begin.plus(turn.dividedBy(4)),
              List.of(nodes.get(i).name()),
              Fault.FULL_STRENGTH));
    }
    return new FaultSchedule(faults);
  }
}
