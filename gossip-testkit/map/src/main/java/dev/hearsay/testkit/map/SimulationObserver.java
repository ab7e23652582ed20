// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.report.RecentRejections;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Forwards a simulation's events to the live map as they happen. */
public final class SimulationObserver implements SimulationListener {
  private final Simulation simulation;
  private final Consumer<Observation> observations;
  private final Map<String, RecentRejections> rejectionsByNode = new HashMap<>();
  private long last;

  /** Creates an observer. The caller must add it to the simulation's listeners. */
  public SimulationObserver(Simulation simulation, Consumer<Observation> observations) {
    this.simulation = simulation;
    this.observations = observations;
  }

  @Override
  public void started(SimulatedNode node) {
    rejectionsByNode.remove(node.name());
    add(
        node.pkiId(),
        new Observation.Started(node.name(), node.org(), node.self().internalEndpoint()));
  }

  @Override
  public void stopped(SimulatedNode node) {
    add(node.pkiId(), new Observation.Stopped());
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case GossipEvent.MemberAlive _ -> add(node, event);
      case GossipEvent.MemberDead _ -> add(node, event);
      case GossipEvent.MemberForgotten _ -> add(node, event);
      case GossipEvent.LinkOpened _ -> add(node, event);
      case GossipEvent.LinkClosed _ -> add(node, event);
      case GossipEvent.LedgerHeight _ -> add(node, event);
      case GossipEvent.BlockDelivered _ -> add(node, event);
      case GossipEvent.Rejected rejected -> {
        Observation.Rejections group =
            rejectionsByNode
                .computeIfAbsent(node.name(), name -> new RecentRejections())
                .add(rejected, Instant.EPOCH.plus(simulation.elapsed()));
        if (group.isNews()) {
          add(node.pkiId(), group);
        }
      }
      default -> {}
    }
  }

  private void add(SimulatedNode node, GossipEvent event) {
    add(node.pkiId(), new Observation.Reported(event));
  }

  /** Forwards an observation about a node, timestamped with the current time. */
  public void add(PkiId node, Observation.Subject subject) {
    observations.accept(new Observation(++last, simulation.elapsed().toMillis(), node, subject));
  }
}
