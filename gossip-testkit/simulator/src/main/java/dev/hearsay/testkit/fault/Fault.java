// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.List;

/**
 * A fault of some nodes for some time.
 *
 * @param kind what goes wrong
 * @param begin when it begins, since the start of its schedule
 * @param end when it ends
 * @param nodes the names of the affected nodes, at least one
 * @param strength from 1 to {@link #FULL_STRENGTH}, in thousandths of the strongest effect of its
 *     kind
 */
@InternalApi
public record Fault(
    FaultKind kind, Duration begin, Duration end, List<String> nodes, int strength) {

  /** The greatest strength. */
  public static final int FULL_STRENGTH = 1_000;

  /** Checks order and bounds, and keeps an unmodifiable copy. */
  public Fault {
    nodes = List.copyOf(nodes);
    if (begin.isNegative() || end.compareTo(begin) < 0) {
      throw new IllegalArgumentException(kind + " cannot last from " + begin + " to " + end);
    }
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException(kind + " names no node; name at least one");
    }
    if (strength < 1 || strength > FULL_STRENGTH) {
      throw new IllegalArgumentException(
          kind + " with strength " + strength + "; it must be from 1 to " + FULL_STRENGTH);
    }
  }

  /** Whether the fault names this node. */
  public boolean concerns(String node) {
    return nodes.contains(node);
  }

  /** How long it lasts. */
  public Duration length() {
    return end.minus(begin);
  }

  /** Part of the strongest effect, in proportion to the strength. */
  Duration portionOf(Duration strongest) {
    return strongest.multipliedBy(strength).dividedBy(FULL_STRENGTH);
  }

  /** In one line, such as {@code DROP 12.0s..40.5s org1-peer2 strength 300}. */
  @Override
  public String toString() {
    return "%s %s..%s %s strength %s"
        .formatted(kind, seconds(begin), seconds(end), String.join(",", nodes), strength);
  }

  private static String seconds(Duration since) {
    long millis = since.toMillis();
    return millis / 1_000 + "." + millis % 1_000 / 100 + "s";
  }
}
