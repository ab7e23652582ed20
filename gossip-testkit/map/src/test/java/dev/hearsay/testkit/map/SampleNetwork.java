// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A made-up network for the map, and what happens in it. Nodes have numbers; their organizations
 * take turns. At first all nodes run, consider all others alive, and have the blocks 0 to 4.
 */
final class SampleNetwork {
  static final String CHANNEL = "mychannel";
  private static final int HEIGHT = 5;
  private static final int NONE = -1;

  private final List<Map<String, Object>> events = new ArrayList<>();
  private final Set<Integer> stopped = new TreeSet<>();
  private final int nodes;
  private final int organizations;
  private final boolean live;
  private long millis;

  private SampleNetwork(int nodes, int organizations, boolean live) {
    this.nodes = nodes;
    this.organizations = organizations;
    this.live = live;
  }

  static SampleNetwork live(int nodes, int organizations) {
    return new SampleNetwork(nodes, organizations, true);
  }

  /** A simulation that is over. It begins with nodes that do not know each other. */
  static SampleNetwork simulation(int nodes, int organizations) {
    return new SampleNetwork(nodes, organizations, false);
  }

  static String id(int node) {
    return String.format(Locale.ROOT, "%064x", 0x1234_5678L * (node + 1));
  }

  String name(int node) {
    return "peer" + node / organizations + ".org" + (node % organizations + 1);
  }

  private String organization(int node) {
    return "Org" + (node % organizations + 1) + "MSP";
  }

  /** Others than this one and those that have stopped. */
  private List<Integer> others(int node) {
    return IntStream.range(0, nodes)
        .filter(other -> other != node && !stopped.contains(other))
        .boxed()
        .toList();
  }

  Map<String, Object> network() {
    Map<String, Object> network = new HashMap<>();
    network.put("live", live);
    network.put("run", String.valueOf(System.identityHashCode(this)));
    network.put("begin", "2026-01-01T10:00:00Z");
    network.put("now", millis);
    network.put("last", events.size());
    network.put("end", millis);
    network.put("title", live ? "demo" : "seed 42");
    network.put(
        "nodes", live ? IntStream.range(0, nodes).mapToObj(this::node).toList() : List.of());
    network.put("views", live ? others(NONE).stream().map(this::view).toList() : List.of());
    return network;
  }

  private Map<String, Object> node(int node) {
    return Map.of(
        "id", id(node),
        "name", name(node),
        "organization", organization(node),
        "endpoint", "127.0.0.1:" + (7000 + node),
        "running", !stopped.contains(node));
  }

  private Map<String, Object> view(int node) {
    List<Map<String, String>> links =
        others(node).stream()
            .filter(peer -> (node * 7 + peer * 7) % 5 < 3)
            .map(peer -> Map.of("link", node + "-" + peer, "peer", id(peer)))
            .toList();
    return Map.of(
        "node", id(node),
        "alive", others(node).stream().map(SampleNetwork::id).toList(),
        "dead", List.of(),
        "links", links,
        "heights", Map.of(CHANNEL, HEIGHT));
  }

  /** What has happened so far, in order. */
  List<Map<String, Object>> events() {
    return List.copyOf(events);
  }

  SampleNetwork at(long time) {
    millis = time;
    return this;
  }

  /** Adds an event that a node reports now. */
  Map<String, Object> event(int node, String type, Map<String, Object> fields) {
    Map<String, Object> event = new HashMap<>(fields);
    event.put("number", events.size() + 1);
    event.put("millis", millis);
    event.put("type", type);
    event.put("node", id(node));
    events.add(event);
    return event;
  }

  /** All nodes start, connect, and learn of each other. */
  SampleNetwork form() {
    for (int node = 0; node < nodes; node++) {
      event(node, "started", Map.of("name", name(node), "organization", organization(node)));
    }
    for (int node = 0; node < nodes; node++) {
      for (int peer : others(node)) {
        event(node, "alive", Map.of("peer", id(peer), "endpoint", "", "reason", "new"));
        if ((node + peer) % 5 < 3) {
          event(node, "link", Map.of("peer", id(peer), "link", node + "-" + peer));
        }
      }
      event(node, "height", Map.of("channel", CHANNEL, "height", HEIGHT));
    }
    return this;
  }

  Map<String, Object> stop(int node) {
    stopped.add(node);
    return event(node, "stopped", Map.of());
  }

  Map<String, Object> considerDead(int observer, int subject) {
    return event(observer, "dead", Map.of("peer", id(subject), "reason", "silent"));
  }

  /** A block is published at node 0, and each node passes it on to three others. */
  SampleNetwork publish(int number) {
    long published = millis;
    List<Integer> running = new ArrayList<>(others(NONE));
    for (int i = 0; i < running.size(); i++) {
      int node = running.get(i);
      Map<String, Object> fields = new HashMap<>();
      fields.putAll(Map.of("channel", CHANNEL, "block", number, "bytes", 900));
      fields.put("route", i == 0 ? "published" : i % 9 == 8 ? "pulled" : "pushed");
      if (i > 0) {
        fields.put("from", id(running.get((i - 1) / 3)));
      }
      millis = published + i * 3L;
      event(node, "block", fields);
      event(node, "height", Map.of("channel", CHANNEL, "height", number + 1));
    }
    return this;
  }

  /** A fault that these nodes have from now on. */
  SampleNetwork fault(String name, long until, List<Integer> affected) {
    Map<String, Object> event = event(0, "fault", Map.of("name", name, "until", until));
    event.remove("node");
    event.put("nodes", affected.stream().map(SampleNetwork::id).toList());
    return this;
  }

  String eventsAsJson() throws IOException {
    return JSON.std.asString(events());
  }
}
