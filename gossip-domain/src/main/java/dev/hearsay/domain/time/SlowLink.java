// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * The network speed that a node assumes when it has no measurement: a 1 Mbit/s uplink. Timeouts
 * derived from this speed are long enough for a transfer to finish on any faster link.
 */
@InternalApi
public final class SlowLink {

  /**
   * The message size at which bandwidth, rather than latency, starts to dominate the transfer time.
   */
  public static final int LARGE_BYTES = 64 * 1024;

  private static final long NANOS_PER_BYTE = 8_000;

  private SlowLink() {}

  /** Returns how long a 1 Mbit/s link takes to send the given number of bytes. */
  public static Duration timeFor(long bytes) {
    return Duration.ofNanos(bytes * NANOS_PER_BYTE);
  }
}
