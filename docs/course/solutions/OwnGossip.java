// SPDX-License-Identifier: Apache-2.0
package course;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Push gossip with anti-entropy and a failure detector. */
public final class OwnGossip implements Protocol {
  private static final int FAN_OUT = 4;
  private static final Duration SYNC_PERIOD = Duration.ofSeconds(1);
  private static final Duration HEARTBEAT_PERIOD = Duration.ofMillis(400);
  private static final long TIMEOUT_MILLIS = 8_000;

  private final Node node;
  private final Set<Long> values = new LinkedHashSet<>();

  /** The highest heartbeat counter of each node, and the time at which it last increased. */
  private final long[] counters;

  private final long[] heardMillis;

  /** Starts the protocol on a node. */
  public OwnGossip(Node node) {
    this.node = node;
    counters = new long[node.peers().size() + 1];
    heardMillis = new long[counters.length];
    node.every(SYNC_PERIOD, () -> gossip(1, "sync", List.copyOf(values)));
    node.every(HEARTBEAT_PERIOD, this::beat);
  }

  @Override
  public void receive(int from, Message message) {
    switch (message.type()) {
      case "push" -> publish(message.numbers().getFirst());
      case "sync" -> sync(from, message.numbers());
      case "missing" -> message.numbers().forEach(this::learn);
      case "heartbeats" -> merge(message.numbers());
      default -> throw new IllegalArgumentException(message.type());
    }
  }

  private void gossip(int peers, String type, List<Long> numbers) {
    node.randomPeers(peers).forEach(peer -> node.send(peer, new Message(type, numbers)));
  }

  // ---- Part 1: push

  @Override
  public void publish(long value) {
    if (learn(value)) {
      gossip(FAN_OUT, "push", List.of(value));
    }
  }

  /** Delivers a value if it is new, and returns whether it was. */
  private boolean learn(long value) {
    boolean isNew = values.add(value);
    if (isNew) {
      node.deliver(value);
    }
    return isNew;
  }

  // ---- Part 2: anti-entropy

  private void sync(int from, List<Long> theirs) {
    theirs.forEach(this::learn);
    List<Long> missing = values.stream().filter(value -> !theirs.contains(value)).toList();
    if (!missing.isEmpty()) {
      node.send(from, new Message("missing", missing));
    }
  }

  // ---- Part 3: failure detector

  private void beat() {
    counters[node.id()]++;
    gossip(1, "heartbeats", Arrays.stream(counters).boxed().toList());
  }

  private void merge(List<Long> theirs) {
    for (int peer : node.peers()) {
      if (theirs.get(peer) > counters[peer]) {
        counters[peer] = theirs.get(peer);
        heardMillis[peer] = node.millis();
      }
    }
  }

  @Override
  public Set<Integer> suspects() {
    return node.peers().stream()
        .filter(peer -> node.millis() - heardMillis[peer] > TIMEOUT_MILLIS)
        .collect(Collectors.toSet());
  }
}
