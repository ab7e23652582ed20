// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.DurationConverter;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.scenario.Heartbeats;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that control how often simulated nodes send heartbeats and when a silent node is
 * declared dead.
 */
final class HeartbeatOptions {
  private static final Duration SHORTEST = Duration.ofMillis(100);
  private static final Duration LONGEST = Duration.ofMinutes(10);

  @Option(
      names = "--alive-time-interval",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "the heartbeat interval (default: 5s, divided by --faster)")
  private @Nullable Duration interval;

  @Option(
      names = "--alive-expiration-timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "a node is declared dead after this long without a new heartbeat (default: five heartbeat"
              + " intervals)")
  private @Nullable Duration timeout;

  /**
   * Returns the heartbeat settings for all nodes.
   *
   * @param faster the factor by which the default interval is divided if no interval is given
   * @throws IllegalArgumentException with a one-line message that identifies the invalid option
   */
  Heartbeats heartbeats(int faster) {
    Heartbeats usual =
        interval == null
            ? Heartbeats.faster(faster)
            : Heartbeats.every(checked("--alive-time-interval", interval));
    if (timeout == null) {
      return usual;
    }
    checked("--alive-expiration-timeout", timeout);
    UsageCheck.require(
        timeout.compareTo(usual.aliveTimeInterval()) > 0,
        "--alive-expiration-timeout %s must be longer than the heartbeat interval, %s"
            .formatted(ReportFormat.time(timeout), ReportFormat.time(usual.aliveTimeInterval())));
    return new Heartbeats(usual.aliveTimeInterval(), timeout);
  }

  private static Duration checked(String option, Duration time) {
    UsageCheck.require(
        time.compareTo(SHORTEST) >= 0 && time.compareTo(LONGEST) <= 0,
        "%s must be between %sms and %sm"
            .formatted(option, SHORTEST.toMillis(), LONGEST.toMinutes()));
    return time;
  }
}
