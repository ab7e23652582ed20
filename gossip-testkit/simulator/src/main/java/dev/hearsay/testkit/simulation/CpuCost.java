// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * The CPU time that a simulated node needs to receive or send a message. The node handles no other
 * input during that time.
 *
 * @param perMessage the cost of a message of any size
 * @param perMegabyte the additional cost of a million bytes
 */
@InternalApi
public record CpuCost(Duration perMessage, Duration perMegabyte) {

  /** The cost on an infinitely fast machine. */
  public static final CpuCost NONE = new CpuCost(Duration.ZERO, Duration.ZERO);

  long nanosFor(int bytes) {
    return perMessage.toNanos() + perMegabyte.toNanos() * bytes / 1_000_000;
  }
}
