// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;

/**
 * Sizes the {@link DealWindow} from acknowledgments, as TCP BBR does. The window is twice the
 * delivery rate multiplied by the base delay, which is the time until a block is acknowledged if it
 * does not have to queue. The window therefore doubles with each round trip until the links are
 * full, and shrinks when the delay rises.
 *
 * <p>The base delay is the shortest delay since a block last started with no other block in flight.
 * If the latency or the block size rises, the window shrinks to its minimum. A window that stays at
 * its minimum is therefore drained from time to time, so that the base delay is measured again.
 *
 * <p>{@code docs/blocks.md} has a simulation that shows the window filling a long, fast link.
 */
final class WindowSizer {

  private static final int MIN_BYTES = 2 << 20;
  private static final int MIN_BLOCKS = 2;
  private static final int GAIN = 2;

  /**
   * The window holds no more than the links deliver in this time, so links of up to 20 Mbit/s keep
   * the minimum window. The window also returns to its minimum after this time without a delivery.
   */
  private static final Duration HORIZON = Duration.ofMillis(800);

  private static final Duration DRAIN_INTERVAL = Duration.ofSeconds(5);

  /**
   * The state at the moment when a block started.
   *
   * @param blocks the number of blocks in flight, including this block
   * @param bytes the total size of those blocks
   * @param deliveredBytes the total size of all blocks that had been delivered
   */
  record Start(int blocks, long bytes, long deliveredBytes, long nanos) {}

  private long deliveredBytes;
  private long deliveredNanos;
  private long baseDelayNanos;
  private long drainedNanos;
  private long windowBytes;
  private double bytesPerNano;
  private boolean isDraining;

  /** Returns whether this many blocks with this total size may be in flight. */
  boolean allows(int blocks, long bytes, Now now) {
    boolean isFresh = !now.hasPassed(HORIZON, deliveredNanos);
    if (isDraining && isFresh) {
      return blocks == 1;
    }
    return isWithinMinimum(blocks, bytes) || (isFresh && bytes <= windowBytes);
  }

  /** Returns the time to send a block at the last delivery rate, or else on a slow link. */
  Duration timeFor(int size) {
    if (bytesPerNano == 0) {
      return SlowLink.timeFor(size);
    }
    return Duration.ofNanos((long) (size / bytesPerNano));
  }

  private static boolean isWithinMinimum(int blocks, long bytes) {
    return blocks <= MIN_BLOCKS || bytes <= MIN_BYTES;
  }

  /** Records that a block starts. The arguments describe the blocks in flight, including it. */
  Start start(int blocks, long bytes, Now now) {
    if (blocks == 1) {
      isDraining = false;
      drainedNanos = now.elapsedNanos();
    }
    return new Start(blocks, bytes, deliveredBytes, now.elapsedNanos());
  }

  /** Resizes the window after half of the members have acknowledged a block. */
  void delivered(Start start, int size, Now now) {
    deliveredBytes += size;
    deliveredNanos = now.elapsedNanos();
    long delayNanos = Math.max(1, deliveredNanos - start.nanos());
    baseDelayNanos = start.blocks() == 1 ? delayNanos : Math.min(baseDelayNanos, delayNanos);
    bytesPerNano = (double) (deliveredBytes - start.deliveredBytes()) / delayNanos;
    windowBytes = (long) (bytesPerNano * Math.min(GAIN * baseDelayNanos, HORIZON.toNanos()));
    // After a delay beyond the horizon, no base delay would enlarge the window.
    isDraining |=
        isWithinMinimum(start.blocks(), start.bytes())
            && delayNanos < HORIZON.toNanos()
            && now.hasPassed(DRAIN_INTERVAL, drainedNanos);
  }
}
