// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.Observation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the latest observations, for any number of readers. Readers poll the feed
 * instead of having their own queues or being notified, and a slow reader misses some observations.
 * As a result, readers do not slow a node down or increase its memory use. Thread-safe.
 */
public final class EventFeed {
  private final Instant begin = Instant.now();
  private final long beginNanos = System.nanoTime();

  /** Observation n is stored at index n modulo the array length. */
  private final @Nullable Observation[] latest;

  private final LatestBlocks blocks = new LatestBlocks();
  private long last;

  /** Creates a feed that holds up to {@code capacity} observations. */
  public EventFeed(int capacity) {
    this.latest = new @Nullable Observation[capacity];
  }

  /** Returns the time at which observation began. */
  public Instant begin() {
    return begin;
  }

  /** Returns the number of milliseconds since observation began. */
  public long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
  }

  /** Adds an observation. */
  public synchronized void add(PkiId node, Observation.Subject subject) {
    last++;
    Observation observation = new Observation(last, now(), node, subject);
    latest[(int) (last % latest.length)] = observation;
    blocks.add(observation);
  }

  /** Returns the arrivals of each node's latest blocks, even if they have left the ring buffer. */
  public synchronized List<Observation> latestBlocks() {
    return blocks.all();
  }

  /** Returns the number of the last observation, or 0 if there are none yet. */
  public synchronized long last() {
    return last;
  }

  /**
   * Returns the stored observations that follow observation {@code number}. If some have already
   * been overwritten, the first result has a number greater than {@code number + 1}.
   *
   * @param most the maximum number of observations to return
   */
  public synchronized List<Observation> after(long number, int most) {
    long first = Math.max(number, last - latest.length) + 1;
    long end = Math.min(last, first + most - 1);
    List<Observation> next = new ArrayList<>();
    for (long i = first; i <= end; i++) {
      next.add(Objects.requireNonNull(latest[(int) (i % latest.length)]));
    }
    return next;
  }
}
