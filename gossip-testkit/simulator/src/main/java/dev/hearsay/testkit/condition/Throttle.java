// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import dev.hearsay.testkit.memory.WireSize;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Limits the combined bandwidth of all links in one direction. Envelopes that exceed the limit wait
 * in a queue. Queued envelopes count as unread, so the links' flow control windows bound the size
 * of the queue. When the throttle ends, everything still queued arrives immediately.
 */
@InternalApi
public final class Throttle implements LinkCondition {

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final Supplier<Duration> elapsed;
  private final int bytesPerSecond;
  private final Duration end;
  private Duration free = Duration.ZERO;

  /**
   * Creates a throttle with an empty queue.
   *
   * @param elapsed supplies the time elapsed since the start of the simulation
   * @param bytesPerSecond the bandwidth limit, at least 1
   * @param end when the throttle will be lifted, relative to the start of the simulation
   */
  public Throttle(Supplier<Duration> elapsed, int bytesPerSecond, Duration end) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException(
          bytesPerSecond + " bytes per second; at least 1 is needed");
    }
    this.elapsed = elapsed;
    this.bytesPerSecond = bytesPerSecond;
    this.end = end;
  }

  @Override
  public List<Passage> pass(Passage passage) {
    Duration now = elapsed.get();
    Duration begin = free.compareTo(now) > 0 ? free : now;
    long nanos = WireSize.of(passage.envelope()) * NANOS_PER_SECOND / bytesPerSecond;
    free = begin.plusNanos(nanos);
    return List.of(passage.later(earlier(free, end).minus(now)));
  }

  private static Duration earlier(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
