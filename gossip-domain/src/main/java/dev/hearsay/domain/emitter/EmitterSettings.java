// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.emitter;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The settings that control how the emitter batches messages.
 *
 * @param iterations how many times each message is emitted, each time to newly chosen peers; 0
 *     disables push
 * @param burstSize the number of messages at which a batch is emitted immediately
 * @param latency the minimum time between batches smaller than the burst size. This is also the
 *     longest time that a message waits
 * @param maxPending the maximum number of pending messages; the oldest are dropped first
 * @param maxPendingBytes the maximum total size of the pending messages; the oldest are dropped
 *     first. A single message that exceeds this limit is still accepted
 */
public record EmitterSettings(
    int iterations, int burstSize, Duration latency, int maxPending, long maxPendingBytes) {

  private static final long MAX_PENDING_BYTES = 64L << 20;
  private static final int DELAYED_BURST_FACTOR = 10;

  /**
   * Validates the settings and checks that they are consistent with each other.
   *
   * @throws IllegalArgumentException if a setting is invalid; the message identifies the setting
   */
  public EmitterSettings {
    Require.notNegative("propagateIterations", iterations);
    Require.positive("maxPropagationBurstSize", burstSize);
    Require.positive("maxPropagationBurstLatency", latency);
    Require.atLeast("maxPending", maxPending, "the burst size", burstSize);
    Require.positive("maxPendingBytes", maxPendingBytes);
  }

  /**
   * Returns the defaults. As in Fabric, there is one iteration, the burst size is 10, and the
   * latency is 10 ms. At most 1,000 messages with a total size of 64 MiB can be pending.
   */
  public static EmitterSettings defaults() {
    return of(1, 10, Duration.ofMillis(10), 1_000);
  }

  /** Creates settings with the default value for {@code maxPendingBytes}. */
  public static EmitterSettings of(
      int iterations, int burstSize, Duration latency, int maxPending) {
    return new EmitterSettings(iterations, burstSize, latency, maxPending, MAX_PENDING_BYTES);
  }

  /**
   * Returns a copy of these settings without batching, so that every message is emitted immediately
   * and only once. If push is disabled, it stays disabled.
   */
  public EmitterSettings unbatched() {
    return new EmitterSettings(Math.min(1, iterations), 1, latency, maxPending, maxPendingBytes);
  }

  /**
   * Returns a copy of these settings for messages that are not urgent. Messages are collected for
   * {@code delay} or the current latency, whichever is longer. A batch can hold up to ten times the
   * current burst size.
   */
  public EmitterSettings patient(Duration delay) {
    return new EmitterSettings(
        iterations,
        (int) Math.min((long) burstSize * DELAYED_BURST_FACTOR, maxPending),
        delay.compareTo(latency) > 0 ? delay : latency,
        maxPending,
        maxPendingBytes);
  }
}
