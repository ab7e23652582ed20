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
 * The latest observations, for any number of readers. Readers have no queues of their own, and
 * nobody wakes them: they ask from time to time, and whoever is too slow misses some. So readers
 * cost a node neither time nor memory. Thread-safe.
 */
public final class EventFeed {
  private final Instant begin = Instant.now();
  private final long beginNanos = System.nanoTime();

  /** The observation with number n is at n modulo the length. */
  private final @Nullable Observation[] latest;

  private long last;

  /** A feed that stores {@code capacity} observations. */
  public EventFeed(int capacity) {
    this.latest = new @Nullable Observation[capacity];
  }

  /** When the observation began. */
  public Instant begin() {
    return begin;
  }

  /** The milliseconds since then. */
  public long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
  }

  /** Adds an observation. */
  public synchronized void add(PkiId node, Observation.Subject subject) {
    last++;
    latest[(int) (last % latest.length)] = new Observation(last, now(), node, subject);
  }

  /** The number of the last observation; 0 before the first. */
  public synchronized long last() {
    return last;
  }

  /**
   * The next observations after the one with {@code number}, of those that are stored: the first
   * one has a higher number than the next if some are missing.
   *
   * @param most how many at the most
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
