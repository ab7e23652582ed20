// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.testkit.fault.FaultSchedule;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/**
 * A violation of an invariant.
 *
 * @param rule the name of the invariant
 * @param detail a one-line description of what happened
 * @param at the time of the violation, relative to the start of the simulation
 * @param run the run in which the violation occurred
 * @param events the most recent events of the nodes involved, oldest first; empty if the run has
 *     violated the same invariant before
 */
public record Violation(String rule, String detail, Duration at, Run run, List<String> events) {

  /**
   * A run of a scenario.
   *
   * @param seed the run's seed
   * @param schedule the run's faults, with times relative to the start of the simulation
   * @param command the command that reproduces the run
   */
  public record Run(long seed, FaultSchedule schedule, String command) {}

  /** Makes an unmodifiable copy of the event list. */
  public Violation {
    events = List.copyOf(events);
  }

  /**
   * Returns a full report with the seed, the faults, the events and instructions for reproducing
   * the run. If there are no events, the report is a single line.
   */
  @Override
  public String toString() {
    String summary =
        "seed %s violates '%s' after %s: %s".formatted(run.seed(), rule, seconds(at), detail);
    if (events.isEmpty()) {
      return summary;
    }
    return """
    %s
    faults:
    %s
    last events:
    %s
    again: %s\
    """
        .formatted(
            summary,
            run.schedule().text().indent(2).stripTrailing(),
            String.join("\n", events).indent(2).stripTrailing(),
            run.command());
  }

  /** Formats a duration to the millisecond, such as {@code 3.710 s}. */
  static String seconds(Duration duration) {
    return BigDecimal.valueOf(duration.toMillis(), 3) + " s";
  }
}
