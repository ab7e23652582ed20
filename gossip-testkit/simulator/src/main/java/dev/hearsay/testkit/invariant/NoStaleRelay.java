// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a node forwards a heartbeat to a peer only if the heartbeat is newer than the last
 * one from the same author that the node forwarded to that peer. After a link closes, heartbeats
 * may be repeated on the next link.
 *
 * <p>Up to {@value #MAX_PAIRS} (receiver, author) pairs are checked per node. Receivers that have
 * changed identity are skipped, because other nodes forward to each identity separately.
 */
final class NoStaleRelay extends Invariant {

  private static final int MAX_PAIRS = 512;

  private final Map<String, Map<Pair, PeerTime>> relayed = new HashMap<>();
  private final Map<String, PkiId> identities = new HashMap<>();
  private final Set<String> renewed = new HashSet<>();

  private record Pair(String receiver, PkiId author) {}

  NoStaleRelay(ViolationReporter reporter) {
    super("no alive message is relayed twice", reporter);
  }

  @Override
  public void started(SimulatedNode node) {
    relayed.remove(node.name());
    PkiId former = identities.put(node.name(), node.pkiId());
    if (former != null && !former.equals(node.pkiId())) {
      renewed.add(node.name());
    }
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.LinkClosed) {
      relayed.remove(node.name());
    }
  }

  @Override
  public void sent(SentMessage sent) {
    if (sent.content() instanceof Content.AliveMessage alive
        && !alive.author().equals(sent.sender().pkiId())
        && !renewed.contains(sent.receiver())) {
      relayed(sent.sender().name(), sent.receiver(), alive);
    }
  }

  private void relayed(String from, String to, Content.AliveMessage alive) {
    Map<Pair, PeerTime> times = relayed.computeIfAbsent(from, _ -> new HashMap<>());
    Pair pair = new Pair(to, alive.author());
    PeerTime former = times.get(pair);
    if (former != null && former.compareTo(alive.time()) >= 0) {
      report(from + " sent " + to + " " + alive.time() + " after " + former, from, to);
    }
    if (former != null || times.size() < MAX_PAIRS) {
      times.put(pair, alive.time());
    }
  }
}
