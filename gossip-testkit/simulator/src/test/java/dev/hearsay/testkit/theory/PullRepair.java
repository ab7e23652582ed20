// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.theory;

import java.time.Duration;

/**
 * How long it takes until pull fetches a message that push did not deliver.
 *
 * @param latency the average latency between two nodes
 */
public record PullRepair(Duration latency) {

  /** Hello, digest, request and response. */
  private static final int MESSAGES = 4;

  /** Checks the sign. */
  public PullRepair {
    if (latency.isNegative()) {
      throw new IllegalArgumentException("latency of " + latency);
    }
  }

  /** The duration of one round with a peer that has the message. */
  public Duration round() {
    return latency.multipliedBy(MESSAGES);
  }

  /**
   * The time from the evidence that a message is missing, if a round starts {@code timeout} later.
   */
  public Duration onEvidence(Duration timeout) {
    return timeout.plus(round());
  }

  /**
   * The average time if rounds start only at fixed intervals: half an interval until the first one,
   * and another interval for each round in which no peer had the message.
   *
   * @param interval the time between two rounds
   * @param peers the number of peers asked in a round
   * @param share the share of peers that have the message, more than 0
   */
  public Duration atIntervals(Duration interval, int peers, double share) {
    if (peers < 1 || !(share > 0 && share <= 1)) {
      throw new IllegalArgumentException(
          peers + " peers, of which a share of " + share + " has the message");
    }
    double success = 1 - Math.pow(1 - share, peers);
    double rounds = 1 / success - 0.5;
    return Duration.ofNanos((long) (interval.toNanos() * rounds)).plus(round());
  }
}
