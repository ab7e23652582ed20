// SPDX-License-Identifier: Apache-2.0
package detector.domain;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The rules of the failure detector, without any technology. */
public final class HeartbeatDetector implements Detector {
  private static final long INTERVAL_MILLIS = 1_000;
  private static final long TIMEOUT_MILLIS = 5_000;

  private final Clock clock;
  private final Network network;
  private final Map<String, Long> lastHeard = new TreeMap<>();
  private long nextHeartbeat;

  /** Monitors {@code peers}, which are the names of all other nodes. */
  public HeartbeatDetector(List<String> peers, Clock clock, Network network) {
    this.clock = clock;
    this.network = network;
    long now = clock.millis();
    nextHeartbeat = now;
    peers.forEach(peer -> lastHeard.put(peer, now));
  }

  @Override
  public void tick() {
    long now = clock.millis();
    if (now >= nextHeartbeat) {
      lastHeard.keySet().forEach(network::send);
      nextHeartbeat = now + INTERVAL_MILLIS;
    }
    for (var sender = network.receive(); sender.isPresent(); sender = network.receive()) {
      lastHeard.replace(sender.get(), now);
    }
  }

  @Override
  public Set<String> suspects() {
    long now = clock.millis();
    return lastHeard.entrySet().stream()
        .filter(peer -> now - peer.getValue() > TIMEOUT_MILLIS)
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
