// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.admin.MapServer;
import dev.hearsay.http.admin.TimelineRoutes;
import dev.hearsay.http.map.Observation;
import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.map.HeartbeatPaths;
import dev.hearsay.testkit.map.SimulationObserver;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** Records a simulation's events for the live map. */
final class RunTimeline {
  /** The maximum number of recorded events. Each event takes about 200 bytes in the browser. */
  static final int MAX_EVENTS = 500_000;

  private final Simulation simulation;
  private final List<Observation> observations = new ArrayList<>();
  private boolean isFull;

  RunTimeline(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Starts recording. Must be called before the nodes start. Heartbeats are recorded only for the
   * first node.
   */
  void listen() {
    SimulationObserver observer = new SimulationObserver(simulation, this::add);
    simulation.listen(observer);
    simulation.listen(new HeartbeatPaths(simulation.nodes().getFirst(), observer));
  }

  private void add(Observation observation) {
    if (observations.size() < MAX_EVENTS) {
      observations.add(observation);
    } else {
      isFull = true;
    }
  }

  /** Returns the observations in chronological order. */
  List<Observation> observations() {
    return observations;
  }

  /**
   * Returns the observations merged with the run's faults and adversaries, in chronological order.
   */
  List<Observation> withFaults(ScenarioReport report) {
    List<Observation> all = new ArrayList<>(observations);
    // Without its own name, an adversary would be shown under the endpoint that it has claimed.
    simulation
        .adversaries()
        .forEach((name, identity) ->
            all.add(
                new Observation(
                    0,
                    0,
                    PkiId.NONE,
                    new Observation.Adversary(identity.pkiId(), name, identity.org()))));
    Duration begin = report.members().formed();
    for (Fault fault : report.schedule().faults()) {
      all.add(
          new Observation(
              0,
              begin.plus(fault.begin()).toMillis(),
              PkiId.NONE,
              new Observation.Fault(
                  fault.kind().toString(),
                  begin.plus(fault.end()).toMillis(),
                  fault.nodes().stream().map(this::idOf).toList())));
    }
    all.sort(Comparator.comparingLong(Observation::millis));
    List<Observation> numbered = new ArrayList<>();
    for (Observation each : all) {
      numbered.add(
          new Observation(numbered.size() + 1L, each.millis(), each.node(), each.subject()));
    }
    return numbered;
  }

  /** Serves a map of the run and prints its URL, then blocks until the thread is interrupted. */
  void serve(int port, long seed, Duration length, List<Observation> shown, PrintWriter text)
      throws InterruptedException {
    Duration recorded = isFull ? Duration.ofMillis(observations.getLast().millis()) : length;
    String title = "simulation, seed " + seed;
    String extent = "the first %s s of %s s".formatted(recorded.toSeconds(), length.toSeconds());
    Map<String, HttpHandler> routes =
        TimelineRoutes.of(isFull ? title + ", " + extent : title, recorded, shown);
    try (MapServer map = MapServer.start(port, routes)) {
      if (isFull) {
        text.printf(
            Locale.ROOT,
            "the map shows %s, because it records at most %,d events%n",
            extent,
            MAX_EVENTS);
      }
      text.println("live map at " + map.url() + " until you stop this command");
      text.flush();
      new CountDownLatch(1).await();
    }
  }

  private PkiId idOf(String name) {
    return simulation.find(name).map(SimulatedNode::pkiId).orElse(PkiId.NONE);
  }
}
