// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The last {@value #KEPT} events of each node, excluding the events that occur for every message.
 */
final class RecentEvents implements SimulationListener {

  static final int KEPT = 20;

  /** The value of a {@link Duration} field in the text of a record. */
  private static final Pattern DURATION =
      Pattern.compile("(?<==)PT(\\d{1,9}H)?(\\d{1,2}M)?\\d{1,2}(\\.\\d{1,9})?S(?=[,\\]])");

  private final Simulation simulation;
  private final Map<String, Deque<TimedEvent>> byNode = new HashMap<>();

  private record TimedEvent(Duration at, GossipEvent event) {}

  RecentEvents(Simulation simulation) {
    this.simulation = simulation;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (isPerMessageEvent(event)) {
      return;
    }
    Deque<TimedEvent> events = byNode.computeIfAbsent(node.name(), _ -> new ArrayDeque<>());
    events.add(new TimedEvent(simulation.elapsed(), event));
    if (events.size() > KEPT) {
      events.remove();
    }
  }

  private static boolean isPerMessageEvent(GossipEvent event) {
    return event instanceof GossipEvent.MessageReceived
        || event instanceof GossipEvent.MessageSent
        || event instanceof GossipEvent.SignaturesChecked
        || event instanceof GossipEvent.Verified;
  }

  /** Returns the given nodes' events, one per line, grouped by node and oldest first. */
  List<String> of(String... nodes) {
    List<String> lines = new ArrayList<>();
    for (String node : nodes) {
      byNode.getOrDefault(node, new ArrayDeque<>()).forEach(event -> lines.add(line(node, event)));
    }
    return lines;
  }

  private static String line(String node, TimedEvent timed) {
    String event =
        DURATION
            .matcher(timed.event().toString())
            .replaceAll(field -> Violation.seconds(Duration.parse(field.group())));
    return Violation.seconds(timed.at()) + " " + node + " " + event;
  }
}
