// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tracks each direction between two nodes that has ever had a link or a condition. Guarded by the
 * network's lock.
 */
final class LinkDirections {

  private final MemoryNetwork network;
  private final Map<String, Map<String, LinkDirection>> byNames = new TreeMap<>();

  /** The actions that impose the network-wide conditions on each newly created direction. */
  private final List<Consumer<LinkDirection>> everywhere = new ArrayList<>();

  LinkDirections(MemoryNetwork network) {
    this.network = network;
  }

  /** Returns the direction from one node to another, creating it if necessary. */
  LinkDirection get(String from, String to) {
    return byNames
        .computeIfAbsent(from, _ -> new TreeMap<>())
        .computeIfAbsent(to, _ -> create(from, to));
  }

  private LinkDirection create(String from, String to) {
    LinkDirection direction = new LinkDirection(network, from, to);
    everywhere.forEach(imposing -> imposing.accept(direction));
    return direction;
  }

  private List<LinkDirection> all() {
    return byNames.values().stream().flatMap(byTarget -> byTarget.values().stream()).toList();
  }

  /** Imposes a condition on every existing and future direction. */
  void imposeEverywhere(Supplier<LinkCondition> conditions, Runnable acted) {
    Consumer<LinkDirection> imposing = direction -> direction.impose(conditions.get(), acted);
    everywhere.add(imposing);
    all().forEach(imposing);
  }

  /** Returns whether a dial, ping or link closure gets from one node to another. */
  Access access(String from, String to) {
    return find(from, to).map(LinkDirection::access).orElse(Access.OPEN);
  }

  /** Returns the latency that conditions add to control signals. */
  Duration signalDelay(String from, String to) {
    return find(from, to).map(LinkDirection::signalDelay).orElse(Duration.ZERO);
  }

  /**
   * Looks up a direction. An unused direction is created only if there are network-wide conditions.
   */
  private Optional<LinkDirection> find(String from, String to) {
    return everywhere.isEmpty() ? existing(from, to) : Optional.of(get(from, to));
  }

  private Optional<LinkDirection> existing(String from, String to) {
    return Optional.ofNullable(byNames.getOrDefault(from, Map.of()).get(to));
  }

  List<Traffic> traffic() {
    return all().stream().map(LinkDirection::traffic).toList();
  }

  void separate(String one, String other) {
    get(one, other).separate();
    get(other, one).separate();
  }

  void rejoin(String one, String other) {
    existing(one, other).ifPresent(LinkDirection::rejoin);
    existing(other, one).ifPresent(LinkDirection::rejoin);
  }

  void rejoinAll() {
    all().forEach(LinkDirection::rejoinAll);
  }
}
