// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import detector.domain.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A network that behaves as the active {@link Variant} says. */
final class VariantNetwork {
  private final Set<String> started = new LinkedHashSet<>();
  private final List<Heartbeat> inTransit = new ArrayList<>();
  private final List<Heartbeat> arrived = new ArrayList<>();

  private record Heartbeat(String from, String to) {}

  Network join(String name) {
    started.add(name);
    return Ports.network(peer -> send(name, peer), () -> take(name));
  }

  private void send(String from, String to) {
    if (Variant.NEEDS_RECIPIENT.isActive() && !started.contains(to)) {
      throw new IllegalStateException(to + " has not started");
    }
    if (Variant.OVERWRITES.isActive()) {
      arrived.removeIf(heartbeat -> heartbeat.to().equals(to));
    }
    for (String node : started) {
      if (node.equals(to) || (Variant.BROADCASTS.isActive() && !node.equals(from))) {
        Heartbeat heartbeat = new Heartbeat(Variant.NAMES_RECIPIENT.isActive() ? to : from, node);
        inTransit.addAll(Collections.nCopies(Variant.DUPLICATES.isActive() ? 2 : 1, heartbeat));
      }
    }
    if (!Variant.DELAYS.isActive()) {
      deliver();
    }
  }

  /** Lets all heartbeats in transit arrive. */
  void deliver() {
    if (!Variant.LOSES_ALL.isActive()) {
      arrived.addAll(Variant.REORDERS.isActive() ? 0 : arrived.size(), inTransit);
    }
    inTransit.clear();
  }

  private Optional<String> take(String name) {
    Optional<Heartbeat> next =
        arrived.stream().filter(heartbeat -> heartbeat.to().equals(name)).findFirst();
    next.ifPresent(arrived::remove);
    return next.map(Heartbeat::from);
  }
}
