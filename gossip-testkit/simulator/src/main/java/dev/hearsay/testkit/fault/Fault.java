// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.List;

/**
 * A fault that affects some nodes for a period of time.
 *
 * @param kind the kind of fault
 * @param begin the start time, relative to the start of the schedule
 * @param end the end time
 * @param nodes the names of the affected nodes, at least one
 * @param strength the severity, from 1 to {@link #FULL_STRENGTH}, in thousandths of the maximum
 *     effect for this kind
 */
@InternalApi
public record Fault(
    FaultKind kind, Duration begin, Duration end, List<String> nodes, int strength) {

  /** The maximum strength. */
  public static final int FULL_STRENGTH = 1_000;

  /** Validates the arguments and makes an unmodifiable copy of the node list. */
  public Fault {
    nodes = List.copyOf(nodes);
    if (begin.isNegative() || end.compareTo(begin) < 0) {
      throw new IllegalArgumentException(kind + " cannot last from " + begin + " to " + end);
    }
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException(kind + " has no nodes; specify at least one");
    }
    if (strength < 1 || strength > FULL_STRENGTH) {
      throw new IllegalArgumentException(
          kind + " with strength " + strength + "; it must be from 1 to " + FULL_STRENGTH);
    }
  }

  /** Returns whether the given node is one of this fault's nodes. */
  public boolean concerns(String node) {
    return nodes.contains(node);
  }

  /** Returns the duration of the fault. */
  public Duration length() {
    return end.minus(begin);
  }

  /** Scales the maximum effect by this fault's strength. */
  Duration portionOf(Duration strongest) {
    return strongest.multipliedBy(strength).dividedBy(FULL_STRENGTH);
  }

  /** Returns a one-line description, such as {@code DROP 12.0s..40.5s org1-peer2 strength 300}. */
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
