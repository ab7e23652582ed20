// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.missing;

import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;

/**
 * Learns how long large transfers take per byte, including queuing time, and derives timeouts from
 * the result. The initial estimate is 2 s per MiB.
 */
final class TransferTimeEstimate {

  private static final int KIB = 1024;
  private static final long INITIAL_NANOS_PER_KIB = 2_000_000_000L / KIB;
  private static final long MAX_NANOS = Duration.ofMinutes(2).toNanos();

  private final DelayEstimate nanosPerKib = new DelayEstimate(INITIAL_NANOS_PER_KIB);

  /**
   * Records a transfer. Small transfers are ignored. If a transfer was very slow, its recorded
   * duration is capped at the time that it would take on a slow link, so that one peer cannot
   * inflate the timeouts. See {@code SlowTransfersTest}.
   */
  void learn(long bytes, Duration took) {
    if (bytes >= SlowLink.LARGE_BYTES) {
      nanosPerKib.add(Math.min(took.toNanos() / (bytes / KIB), SlowLink.timeFor(KIB).toNanos()));
    }
  }

  /**
   * Returns the timeout for a transfer of this size: zero for small transfers, and at most two
   * minutes.
   */
  Duration timeoutFor(long bytes) {
    return bytes < SlowLink.LARGE_BYTES
        ? Duration.ZERO
        : Duration.ofNanos(Math.min(bytes / KIB * nanosPerKib.bound(), MAX_NANOS));
  }
}
