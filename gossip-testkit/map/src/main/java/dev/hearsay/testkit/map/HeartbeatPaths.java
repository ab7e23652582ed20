// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.http.map.Observation;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Traces one node's heartbeats by recording the first copy that reaches each of the other nodes.
 */
public final class HeartbeatPaths implements SimulationListener {
  private final SimulatedNode author;
  private final SimulationObserver observer;
  private final Map<Link, PkiId> peers = new HashMap<>();
  private final Set<String> reached = new HashSet<>();
  private @Nullable PeerTime newest;
  private long sent;

  private record Link(String node, LinkId id) {}

  /**
   * Creates a listener that traces the heartbeats of {@code author} and reports them to the
   * observer.
   */
  public HeartbeatPaths(SimulatedNode author, SimulationObserver observer) {
    this.author = author;
    this.observer = observer;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.LinkOpened opened) {
      peers.put(new Link(node.name(), opened.link()), opened.peer());
    } else if (event instanceof GossipEvent.LinkClosed closed) {
      peers.remove(new Link(node.name(), closed.link()));
    }
  }

  @Override
  public void sent(SentMessage message) {
    if (message.sender().equals(author)
        && message.content() instanceof AliveMessage heartbeat
        && heartbeat.author().equals(author.pkiId())
        && (newest == null || heartbeat.time().isAfter(newest))) {
      newest = heartbeat.time();
      sent++;
      reached.clear();
      arrived(author, PkiId.NONE);
    }
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if (input instanceof Input.Received received
        && received.message() instanceof Decoded.Value<SignedMessage>(SignedMessage message)
        && message.content() instanceof AliveMessage heartbeat
        && heartbeat.author().equals(author.pkiId())
        && heartbeat.time().equals(newest)) {
      arrived(node, peers.getOrDefault(new Link(node.name(), received.link()), PkiId.NONE));
    }
  }

  private void arrived(SimulatedNode node, PkiId from) {
    if (reached.add(node.name())) {
      observer.add(node.pkiId(), new Observation.Heartbeat(author.pkiId(), sent, from));
    }
  }
}
