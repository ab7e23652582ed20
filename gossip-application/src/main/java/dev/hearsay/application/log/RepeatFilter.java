// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A rate limiter for log lines, which are grouped by subject. The filter lets each subject pass
 * once per interval and counts the occurrences that it suppresses. A subject's interval doubles
 * each time the subject passes, up to {@value #MAX_INTERVALS} times the base interval. The interval
 * is reset once the subject has been quiet for two intervals.
 *
 * <p>The filter tracks a limited number of subjects. If the number of subjects that have passed
 * within the base interval reaches that limit, all other subjects are suppressed, so a peer cannot
 * cause more log lines by inventing names. Thread-safe; the lock is held for only one lookup.
 *
 * @param <K> the subject type, which must have value equality
 */
public final class RepeatFilter<K> {
  static final int MAX_INTERVALS = 64;

  private final long intervalNanos;
  private final int capacity;

  /** Ordered by the time at which each subject last passed. */
  private final Map<K, LastPass> passed = new LinkedHashMap<>();

  private long suppressedOthers;

  /**
   * Creates a filter that tracks up to {@code capacity} subjects.
   *
   * @throws IllegalArgumentException if the interval or the capacity is not positive
   */
  public RepeatFilter(Duration interval, int capacity) {
    if (!interval.isPositive() || capacity < 1) {
      throw new IllegalArgumentException(
          "interval " + interval + " and capacity " + capacity + " must be positive");
    }
    this.intervalNanos = interval.toNanos();
    this.capacity = capacity;
  }

  /**
   * The counts of suppressed occurrences.
   *
   * @param same the occurrences of this subject since it last passed
   * @param others the occurrences of subjects that the filter had no room to track, counted since
   *     any subject last passed
   */
  public record Suppressed(long same, long others) {

    /** Returns the text to append to the line that has passed, which is empty if both are 0. */
    @InternalApi
    public String asSuffix() {
      return (same > 0 ? " [repeated " + same + " more times]" : "")
          + (others > 0 ? " [" + others + " similar lines omitted]" : "");
    }
  }

  private static final class LastPass {
    private final long atNanos;

    /** The number of base intervals that must elapse before the subject passes again. */
    private final int intervals;

    private long suppressed;

    private LastPass(long atNanos, int intervals) {
      this.atNanos = atNanos;
      this.intervals = intervals;
    }
  }

  /**
   * Tries to let {@code subject} pass.
   *
   * @param elapsedNanos the current time of a monotonic clock
   * @return the counts of previously suppressed occurrences, or empty if this occurrence is
   *     suppressed
   */
  public synchronized Optional<Suppressed> tryPass(K subject, long elapsedNanos) {
    LastPass last = passed.get(subject);
    if (last == null) {
      if (tryMakeRoom(elapsedNanos)) {
        return pass(subject, new LastPass(elapsedNanos, 1), 0);
      }
      suppressedOthers++;
      return Optional.empty();
    }
    if (isWithin(last.intervals, last, elapsedNanos)) {
      last.suppressed++;
      return Optional.empty();
    }
    passed.remove(subject);
    boolean isRecurring = isWithin(2 * last.intervals, last, elapsedNanos);
    int intervals = isRecurring ? Math.min(2 * last.intervals, MAX_INTERVALS) : 1;
    return pass(subject, new LastPass(elapsedNanos, intervals), last.suppressed);
  }

  /** Forgets a subject, so its next occurrence passes as if the subject were new. */
  synchronized void forget(K subject) {
    passed.remove(subject);
  }

  private Optional<Suppressed> pass(K subject, LastPass now, long same) {
    passed.put(subject, now);
    Suppressed before = new Suppressed(same, suppressedOthers);
    suppressedOthers = 0;
    return Optional.of(before);
  }

  /**
   * Evicts the oldest subject if the filter is full, unless that subject passed within the base
   * interval.
   */
  private boolean tryMakeRoom(long elapsedNanos) {
    if (passed.size() < capacity) {
      return true;
    }
    Map.Entry<K, LastPass> oldest = passed.entrySet().iterator().next();
    if (isWithin(1, oldest.getValue(), elapsedNanos)) {
      return false;
    }
    suppressedOthers += oldest.getValue().suppressed;
    passed.remove(oldest.getKey());
    return true;
  }

  private boolean isWithin(int intervals, LastPass last, long elapsedNanos) {
    return elapsedNanos - last.atNanos < intervals * intervalNanos;
  }
}
