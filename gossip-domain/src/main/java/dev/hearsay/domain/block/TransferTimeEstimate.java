// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;

/**
 * Learns how long large transfers take per byte, including the time in queues, and derives timeouts
 * from that. It begins with 2 s per MiB.
 */
final class TransferTimeEstimate {

  private static final int KIB = 1024;
  private static final long INITIAL_NANOS_PER_KIB = 2_000_000_000L / KIB;
  private static final long MAX_NANOS = Duration.ofMinutes(2).toNanos();

  private final DelayEstimate nanosPerKib = new DelayEstimate(INITIAL_NANOS_PER_KIB);

  /** Records a transfer. A small one is ignored, and a very slow one counts as a slow link. */
  void learn(long bytes, Duration took) {
    if (bytes >= SlowLink.LARGE_BYTES) {
      nanosPerKib.add(Math.min(took.toNanos() / (bytes / KIB), SlowLink.timeFor(KIB).toNanos()));
    }
  }

  /** How long to wait for so many bytes: zero if they are few, and at most two minutes. */
  Duration timeoutFor(long bytes) {
    return bytes < SlowLink.LARGE_BYTES
        ? Duration.ZERO
        : Duration.ofNanos(Math.min(bytes / KIB * nanosPerKib.bound(), MAX_NANOS));
  }
}
