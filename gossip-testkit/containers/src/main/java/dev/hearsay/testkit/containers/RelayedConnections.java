// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.testkit.containers.relay.Impairment;
import dev.hearsay.testkit.containers.relay.RelayControl;
import dev.hearsay.testkit.containers.relay.RelayRoute;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The connections between a network's nodes, identified by node name. */
final class RelayedConnections {
  private final RelayControl relay;
  private final Set<RelayRoute> interrupted = new HashSet<>();

  RelayedConnections(RelayControl relay) {
    this.relay = relay;
  }

  /** Blocks the connections between two groups of nodes. */
  void interrupt(Collection<String> one, Collection<String> other) {
    List<RelayRoute> directions = between(one, other);
    relay.impair(directions, new Impairment.Interruption());
    interrupted.addAll(directions);
  }

  boolean isInterrupted(String one, String other) {
    return interrupted.contains(new RelayRoute(one, other));
  }

  /**
   * Delays the connections between two groups of nodes. The delay replaces any partition between
   * the groups.
   */
  void delay(Collection<String> one, Collection<String> other, Duration latency, double loss) {
    List<RelayRoute> directions = between(one, other);
    relay.impair(directions, new Impairment.Delay(latency, loss));
    directions.forEach(interrupted::remove);
  }

  /** Removes all partitions and delays. */
  void heal() {
    relay.heal();
    interrupted.clear();
  }

  private static List<RelayRoute> between(Collection<String> one, Collection<String> other) {
    return one.stream()
        .flatMap(a ->
            other.stream()
                .filter(b -> !b.equals(a))
                .flatMap(b -> Stream.of(new RelayRoute(a, b), new RelayRoute(b, a))))
        .distinct()
        .toList();
  }
}
