// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.peer;

import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures the rate of long work, estimates the remaining time, and decides when to log both. The
 * rate covers the last 30 to 60 seconds. Confined to one thread, except for {@link #reading}.
 */
public final class WorkMeter {

  /** The time between two log lines, and between the samples from which the rate follows. */
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(1);

  /**
   * The progress at one moment. The counts are unsigned.
   *
   * @param unit the plural name of what is counted
   * @param perSecond the recent rate, or empty if it is not known yet
   */
  public record Reading(long done, long total, String unit, OptionalDouble perSecond) {

    /** Returns the amount of work that is left. */
    public long remaining() {
      return Long.compareUnsigned(done, total) < 0 ? total - done : 0;
    }

    /** Returns the estimated time, or empty unless the work is making progress. */
    public OptionalLong secondsLeft() {
      double rate = perSecond.orElse(0);
      return rate > 0
          ? OptionalLong.of((long) Math.ceil(unsigned(remaining()) / rate))
          : OptionalLong.empty();
    }

    /** Returns a text like {@code 25% (500 of 2000 blocks), 10 blocks/s, about 3 min left}. */
    public String describe() {
      long percent = remaining() == 0 ? 100 : (long) (100 * unsigned(done) / unsigned(total));
      String counts =
          "%s%% (%s of %s %s)"
              .formatted(percent, Long.toUnsignedString(done), Long.toUnsignedString(total), unit);
      if (secondsLeft().isEmpty()) {
        return perSecond.isEmpty() ? counts : counts + ", no recent progress";
      }
      return "%s, %s %s/s, about %s left"
          .formatted(counts, rate(perSecond.orElse(0)), unit, time(secondsLeft().orElse(0)));
    }

    private static String rate(double value) {
      return value < 10
          ? Double.toString(Math.round(value * 100) / 100.0)
          : Long.toString(Math.round(value));
    }

    private static String time(long seconds) {
      if (seconds < 120) {
        return seconds + " s";
      }
      long minutes = Math.round(seconds / 60.0);
      return minutes < 120 ? minutes + " min" : Math.round(minutes / 60.0) + " h";
    }

    private static double unsigned(long value) {
      return value < 0 ? value + 0x1p64 : (double) value;
    }
  }

  private record Sample(long done, long nanos) {}

  private final String unit;
  private final Duration quietTime;

  /** The sample from which the rate is measured, or null if the meter is stopped. */
  private @Nullable Sample older;

  private Sample newer = new Sample(0, 0);
  private long startNanos;
  private @Nullable Sample logged;
  private volatile @Nullable Reading reading;

  /**
   * Creates a stopped meter.
   *
   * @param unit the plural name of what is counted
   * @param quietTime how long the work must last before it is reported
   */
  public WorkMeter(String unit, Duration quietTime) {
    this.unit = unit;
    this.quietTime = quietTime;
  }

  /**
   * Records the progress, and starts the meter if it is stopped.
   *
   * @return the reading if it should be logged: the first one, and then one every 30 seconds for as
   *     long as the work advances
   */
  public Optional<Reading> update(long done, long total, Now now) {
    Sample current = new Sample(done, now.elapsedNanos());
    if (older == null || Long.compareUnsigned(done, newer.done()) < 0) {
      older = current;
      newer = current;
      startNanos = now.elapsedNanos();
    } else if (now.hasPassed(INTERVAL, newer.nanos())) {
      older = newer;
      newer = current;
    }
    if (!now.hasPassed(quietTime, startNanos)) {
      return Optional.empty();
    }
    OptionalDouble rate =
        now.hasPassed(MIN_SAMPLE_TIME, older.nanos())
            ? OptionalDouble.of((done - older.done()) * 1e9 / (current.nanos() - older.nanos()))
            : OptionalDouble.empty();
    reading = new Reading(done, total, unit, rate);
    if (logged != null && (logged.done() == done || !now.hasPassed(INTERVAL, logged.nanos()))) {
      return Optional.empty();
    }
    logged = current;
    return reading();
  }

  /** Ends the work. */
  public void stop() {
    older = null;
    logged = null;
    reading = null;
  }

  /** Returns the last reading, or empty if there is no work to report. Thread-safe. */
  public Optional<Reading> reading() {
    return Optional.ofNullable(reading);
  }
}
