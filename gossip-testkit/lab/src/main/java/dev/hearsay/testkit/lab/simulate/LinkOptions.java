// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.GoDuration;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the latency, loss and bandwidth of simulated links. */
final class LinkOptions {
  private static final Duration LONGEST_LATENCY = Duration.ofMinutes(1);
  private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}(?:\\.\\d)?)%");
  private static final int ALL = 1_000;
  private static final Pattern MEGABITS = Pattern.compile("\\d{1,6}(?:\\.\\d{1,3})?");
  private static final int SLOWEST_KILOBITS = 100;
  private static final int FASTEST_KILOBITS = 100_000_000;

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      description =
          "percentage of messages lost on all links, such as 5%% or 0.5%% (default: none)")
  private String loss = "0%";

  @Option(
      names = "--latency",
      paramLabel = "TIME..TIME",
      description = "the range of link latencies (default: ${DEFAULT-VALUE})")
  private String latency = "20ms..80ms";

  @Option(
      names = "--uplink",
      paramLabel = "MBIT",
      description =
          "each node's outbound bandwidth in Mbit/s, shared by all of its links, such as 20 or 0.5"
              + " (default: unlimited)")
  private @Nullable String uplink;

  /**
   * Returns the settings for all links.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the invalid option
   */
  Links links() {
    String[] ends = latency.split("\\.\\.", -1);
    Duration shortest = time(ends[0]);
    Duration longest = time(ends[ends.length - 1]);
    UsageCheck.require(
        ends.length <= 2
            && longest.compareTo(shortest) >= 0
            && longest.compareTo(LONGEST_LATENCY) <= 0,
        "--latency " + latency + " is not a range such as 20ms..80ms, up to a minute");
    return new Links(shortest, longest, lossPerMille(), uplinkKilobits());
  }

  private int uplinkKilobits() {
    if (uplink == null) {
      return 0;
    }
    int kilobits =
        MEGABITS.matcher(uplink).matches()
            ? new BigDecimal(uplink).movePointRight(3).intValue()
            : 0;
    UsageCheck.require(
        kilobits >= SLOWEST_KILOBITS && kilobits <= FASTEST_KILOBITS,
        "--uplink " + uplink + " is not a number of Mbit/s from 0.1 to 100000, such as 20");
    return kilobits;
  }

  private Duration time(String text) {
    return GoDuration.parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--latency " + latency + " is not a range such as 20ms..80ms"));
  }

  private int lossPerMille() {
    Matcher percent = PERCENT.matcher(loss);
    int perMille =
        percent.matches() ? new BigDecimal(percent.group(1)).movePointRight(1).intValue() : ALL + 1;
    UsageCheck.require(
        perMille <= ALL, "--loss " + loss + " is not a percentage such as 5% or 0.5%, up to 100%");
    return perMille;
  }
}
