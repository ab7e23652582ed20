// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.configuration;

import static dev.hearsay.bootstrap.configuration.PeerKeys.DIGEST_WAIT;
import static dev.hearsay.bootstrap.configuration.PeerKeys.PULL_INTERVAL;
import static dev.hearsay.bootstrap.configuration.PeerKeys.REQUEST_WAIT;
import static dev.hearsay.bootstrap.configuration.PeerKeys.RESPONSE_WAIT;

import com.google.common.collect.Comparators;
import dev.hearsay.cli.support.GoDuration;
import java.time.Duration;

/**
 * The interval and the waits of a pull round, which must fit together: {@code digestWait +
 * responseWait < interval}, and {@code digestWait < requestWait}. Fabric checks neither rule, so a
 * value that has its default yields, unless peers with default settings could then not pull from
 * this node.
 */
record PullTimes(
    Duration interval, Duration digestWait, Duration requestWait, Duration responseWait) {

  /** Blocks are kept for this many intervals. */
  static final int INTERVALS_PER_TTL = 100;

  /**
   * Reads the times.
   *
   * @throws SetupException if they do not fit together
   */
  static PullTimes read(ConfigValues values) {
    PullTimes written =
        new PullTimes(
            values.get(PULL_INTERVAL),
            values.get(DIGEST_WAIT),
            values.get(REQUEST_WAIT),
            values.get(RESPONSE_WAIT));
    return written.withRoundThatFits(values).withRequestWaitThatFits(values);
  }

  private PullTimes withRoundThatFits(ConfigValues values) {
    Duration round = digestWait.plus(responseWait);
    if (round.compareTo(interval) < 0) {
      return this;
    }
    if (values.hasDefault(PULL_INTERVAL)) {
      return new PullTimes(round.plusSeconds(1), digestWait, requestWait, responseWait);
    }
    Duration digest = values.hasDefault(DIGEST_WAIT) ? Duration.ZERO : digestWait;
    Duration response = values.hasDefault(RESPONSE_WAIT) ? Duration.ZERO : responseWait;
    Duration free = interval.minus(digest).minus(response);
    if (!free.isPositive()) {
      throw values.invalid(
          PULL_INTERVAL,
          "a pull round takes longer, because %s and %s"
              .formatted(values.describe(DIGEST_WAIT), values.describe(RESPONSE_WAIT)),
          "use a longer interval, or shorter waits");
    }
    Duration shortest =
        PULL_INTERVAL.fallback().plus(DIGEST_WAIT.fallback()).dividedBy(INTERVALS_PER_TTL);
    if (interval.compareTo(shortest) <= 0) {
      throw values.invalid(
          PULL_INTERVAL,
          "blocks would expire before peers with default settings could pull them",
          "use more than " + GoDuration.format(shortest));
    }
    // With all defaults, the two waits take a quarter and a half of the interval.
    return new PullTimes(
        interval,
        digest.isZero() ? Comparators.min(digestWait, free.dividedBy(4)) : digest,
        requestWait,
        response.isZero() ? Comparators.min(responseWait, free.dividedBy(2)) : response);
  }

  /**
   * A peer sends its requests only after its digest wait. The sample configurations of Fabric 1.0
   * and 1.1 make the two waits equal, and later ones have the ratio 1.5.
   */
  private PullTimes withRequestWaitThatFits(ConfigValues values) {
    Duration written = values.get(DIGEST_WAIT);
    if (written.compareTo(requestWait) < 0) {
      return this;
    }
    if (!requestWait.equals(written) && !values.hasDefault(REQUEST_WAIT)) {
      throw values.invalid(
          REQUEST_WAIT,
          "requests would arrive too late, because " + values.describe(DIGEST_WAIT),
          "use a longer time than that");
    }
    return new PullTimes(interval, digestWait, written.multipliedBy(3).dividedBy(2), responseWait);
  }
}
