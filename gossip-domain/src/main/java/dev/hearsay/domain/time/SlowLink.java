// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * What a node assumes about the network where it has no measurement: an uplink of 1 Mbit/s.
 * Timeouts that are derived from it do not expire while data is still flowing on any faster link.
 */
@InternalApi
public final class SlowLink {

  /** From this size on, bandwidth decides how long a message takes, rather than latency. */
  public static final int LARGE_BYTES = 64 * 1024;

  private static final long NANOS_PER_BYTE = 8_000;

  private SlowLink() {}

  /** How long the link takes to send so many bytes. */
  public static Duration timeFor(long bytes) {
    return Duration.ofNanos(bytes * NANOS_PER_BYTE);
  }
}
