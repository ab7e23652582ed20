// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The intervals and limits of a pull engine.
 *
 * @param pullInterval how often a round starts
 * @param pullPeerNum how many peers are asked in a round
 * @param digestWaitTime how long a round waits for digests before it requests items
 * @param requestWaitTime how long a responder accepts requests after a hello
 * @param responseWaitTime how long a round waits for items after its first request
 * @param earlyRoundGap the minimum time between the starts of two rounds when an item is missing
 * @param limits the count and size limits
 */
public record PullSettings(
    Duration pullInterval,
    int pullPeerNum,
    Duration digestWaitTime,
    Duration requestWaitTime,
    Duration responseWaitTime,
    Duration earlyRoundGap,
    PullLimits limits) {

  /**
   * The time reserved for transmitting a request is {@code requestWaitTime} divided by this value.
   */
  private static final int TRANSMISSION_FRACTION = 8;

  /**
   * Validates the settings, individually and against each other.
   *
   * @throws IllegalArgumentException if any values are invalid; the message identifies them
   */
  public PullSettings {
    Require.positive("pullPeerNum", pullPeerNum);
    Require.positive("digestWaitTime", digestWaitTime);
    Require.positive("responseWaitTime", responseWaitTime);
    Require.positive("earlyRoundGap", earlyRoundGap);
    Require.longer("requestWaitTime", requestWaitTime, "digestWaitTime", digestWaitTime);
    Duration round = digestWaitTime.plus(responseWaitTime);
    Require.longer("pullInterval", pullInterval, "digestWaitTime + responseWaitTime", round);
    Require.notLonger("earlyRoundGap", earlyRoundGap, "pullInterval", pullInterval);
  }

  /** Returns the default settings: Fabric's values, plus 500 ms between early rounds. */
  public static PullSettings defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these settings, for example {@code with(values -> values.pullPeerNum
   * = 5)}.
   */
  public PullSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.pullInterval = pullInterval;
    values.pullPeerNum = pullPeerNum;
    values.digestWaitTime = digestWaitTime;
    values.requestWaitTime = requestWaitTime;
    values.responseWaitTime = responseWaitTime;
    values.earlyRoundGap = earlyRoundGap;
    values.limits = limits;
    change.accept(values);
    return values.build();
  }

  /**
   * Returns how long this node may keep sending requests after the {@code hello} message that
   * starts a round. The period is short enough for requests to arrive while the responder still
   * accepts them. It is also long enough that a request can be sent even if a digest arrives at the
   * very end of the wait for digests.
   */
  Duration requestingTime() {
    Duration spare = requestWaitTime.minus(digestWaitTime).dividedBy(2);
    Duration transmission = requestWaitTime.dividedBy(TRANSMISSION_FRACTION);
    return requestWaitTime.minus(spare.compareTo(transmission) < 0 ? spare : transmission);
  }

  /** Returns a copy of these settings with every duration divided by {@code factor}. */
  public PullSettings faster(int factor) {
    return with(faster -> {
      faster.pullInterval = pullInterval.dividedBy(factor);
      faster.digestWaitTime = digestWaitTime.dividedBy(factor);
      faster.requestWaitTime = requestWaitTime.dividedBy(factor);
      faster.responseWaitTime = responseWaitTime.dividedBy(factor);
      faster.earlyRoundGap = earlyRoundGap.dividedBy(factor);
    });
  }

  /** Mutable values for building new settings, initialized to the defaults. */
  public static final class Builder {
    public Duration pullInterval = Duration.ofSeconds(4);
    public int pullPeerNum = 3;
    public Duration digestWaitTime = Duration.ofSeconds(1);
    public Duration requestWaitTime = Duration.ofMillis(1500);
    public Duration responseWaitTime = Duration.ofSeconds(2);
    public Duration earlyRoundGap = Duration.ofMillis(500);
    public PullLimits limits = PullLimits.defaults();

    private Builder() {}

    private PullSettings build() {
      return new PullSettings(
          pullInterval,
          pullPeerNum,
          digestWaitTime,
          requestWaitTime,
          responseWaitTime,
          earlyRoundGap,
          limits);
    }
  }
}
