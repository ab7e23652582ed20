// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * The progress of the large messages that arrive on one stream. Such a message can take longer than
 * any fixed timeout, and everything that was sent after it has to wait. Timeouts therefore consult
 * this class before they treat the sender as silent.
 *
 * <p>Bytes prove that the sender is active only for as long as they take at the minimum rate, so a
 * sender that trickles them falls behind and times out. The minimum rate is 125 kbit/s, which is
 * one transfer's share if eight transfers compete for a {@link SlowLink}.
 */
@InternalApi
public final class Progress {

  /**
   * The number of bytes of one message that Hearsay's transports receive between two reports. On a
   * slow link, the parts of a block are smaller than this and cause no reports.
   */
  public static final int STEP_BYTES = 80 * 1024;

  /**
   * The longest time for which data that was not requested can keep a node from fetching a block.
   * It is enough for the largest block at 5 Mbit/s.
   */
  public static final Duration MAX_WAIT_FOR_PUSH = Duration.ofMinutes(3);

  /** The longest time that a request waits: enough for the largest block on a slow link. */
  private static final Duration MAX_WAIT_FOR_RESPONSE = SlowLink.timeFor(100 << 20);

  private static final int TRANSFERS_PER_SLOW_LINK = 8;

  /** How far a transfer may fall behind the minimum rate before it counts as stalled. */
  private static final Duration MAX_LAG = Duration.ofSeconds(10);

  /**
   * How many report intervals to wait for the first report of the next message. Without this
   * allowance, a response that directly follows another large message would look lost, and be
   * requested again. See {@code RecoveryScenario.BEHIND_FROZEN_PEER}.
   */
  private static final int INTERVALS_BETWEEN_MESSAGES = 4;

  private boolean isIncomplete;
  private long reports;
  private long incompleteBytes;
  private long startNanos;
  private long provenNanos;
  private long completed;
  private long lastEndNanos;
  private long previousEndNanos;

  /** Records that more bytes of an incomplete message have arrived. */
  public void advance(int bytes, Now now) {
    if (isIncomplete) {
      long earned = TRANSFERS_PER_SLOW_LINK * SlowLink.timeFor(bytes).toNanos();
      provenNanos += Math.clamp(earned, 0, Math.max(0, now.elapsedNanos() - provenNanos));
    } else {
      isIncomplete = true;
      reports = 0;
      startNanos = now.elapsedNanos();
      provenNanos = now.elapsedNanos();
    }
    reports++;
    incompleteBytes += bytes;
  }

  /** Records that a message is complete. Has no effect if no progress was reported for it. */
  public void complete(Now now) {
    if (isIncomplete) {
      isIncomplete = false;
      incompleteBytes = 0;
      completed++;
      previousEndNanos = lastEndNanos;
      lastEndNanos = now.elapsedNanos();
    }
  }

  /** Returns the number of bytes that have been reported for the incomplete message, if any. */
  public long incompleteBytes() {
    return incompleteBytes;
  }

  /** Returns whether any progress has been reported. */
  public boolean hasStarted() {
    return isIncomplete || completed > 0;
  }

  /**
   * Returns the time up to which the sender has proven to be active, on the monotonic clock. The
   * result is meaningless unless progress {@linkplain #hasStarted has been reported}.
   */
  public long provenNanos() {
    return provenNanos;
  }

  /** Returns whether a large message is arriving at the minimum rate. */
  public boolean isArriving(Now now) {
    return isIncomplete && !now.hasPassed(MAX_LAG, provenNanos);
  }

  /**
   * Returns whether the response to a request may be arriving. The content of an incomplete message
   * is unknown, so the response may be either of the first two large messages to be completed after
   * the request. Later messages do not count, or a busy peer could ignore a request indefinitely.
   *
   * @param requestNanos when the request was sent, on the monotonic clock
   */
  public boolean mayCarryResponse(long requestNanos, Now now) {
    return (isIncomplete || mayBeBetweenMessages(now))
        && !now.hasPassed(MAX_LAG, provenNanos)
        && (completed < 2 || previousEndNanos - requestNanos <= 0)
        && !now.hasPassed(MAX_WAIT_FOR_RESPONSE, requestNanos);
  }

  private boolean mayBeBetweenMessages(Now now) {
    return completed > 0
        && now.elapsedNanos() - lastEndNanos
            < INTERVALS_BETWEEN_MESSAGES * (lastEndNanos - startNanos) / reports;
  }
}
