// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.LinkedHashMap;
import java.util.Map;

/** Follows the next heartbeat of a node through the network. */
public final class HeartbeatRoute implements SimulationListener {
  private final SimulatedNode author;
  private final Map<String, Integer> hops = new LinkedHashMap<>();
  private final Map<String, String> senders = new LinkedHashMap<>();
  private PeerTime followed;
  private int copies;

  /** Follows the next heartbeat that {@code author} sends. */
  public HeartbeatRoute(SimulatedNode author) {
    this.author = author;
    hops.put(author.name(), 0);
  }

  @Override
  public void sent(SentMessage sent) {
    if (sent.content() instanceof AliveMessage heartbeat
        && heartbeat.membership().pkiId().equals(author.pkiId())) {
      if (followed == null && sent.sender().equals(author)) {
        followed = heartbeat.time();
      }
      if (heartbeat.time().equals(followed)) {
        copies++;
        if (!hops.containsKey(sent.receiver())) {
          hops.put(sent.receiver(), hops.get(sent.sender().name()) + 1);
          senders.put(sent.receiver(), sent.sender().name());
        }
      }
    }
  }

  /** Returns the hop count of the first copy sent to each node. The author's count is 0. */
  public Map<String, Integer> hops() {
    return hops;
  }

  /** Returns the sender of each node's first copy. The author has no entry. */
  public Map<String, String> senders() {
    return senders;
  }

  /** Returns the number of copies of the heartbeat that were sent. */
  public int copies() {
    return copies;
  }
}
