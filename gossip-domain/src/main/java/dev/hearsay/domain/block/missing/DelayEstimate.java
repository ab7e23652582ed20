// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.missing;

/**
 * Estimates an upper bound for a delay from samples, as TCP does for its retransmission timeout
 * (RFC 6298): the smoothed mean plus four times the mean deviation. The caller chooses the unit.
 */
public final class DelayEstimate {

  private long mean;
  private long deviation;

  /** Creates an estimate with no samples and a bound of {@code initial}. */
  public DelayEstimate(long initial) {
    this.deviation = initial / 4;
  }

  /** Records one measured delay. */
  public void add(long sample) {
    deviation += (Math.abs(sample - mean) - deviation) / 4;
    mean += (sample - mean) / 8;
  }

  /** Returns the delay that few samples exceed. */
  public long bound() {
    return mean + 4 * deviation;
  }
}
