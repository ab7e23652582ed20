// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures the rate of long work, estimates the remaining time, and decides when to log both. The
 * rate covers the last 30 to 60 seconds. If the total grows, the estimate assumes that it keeps
 * growing at its recent rate. Confined to one thread, except for {@link #reading}.
 */
@InternalApi
public final class WorkMeter {

  /** The time between two log lines, and between the samples from which the rate follows. */
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(1);

  /**
   * The progress at one moment. The counts are unsigned.
   *
   * @param unit the plural name of what is counted
   * @param perSecond the recent rate, or empty if it is not known yet
   * @param growth how the total is growing
   */
  public record Reading(
      long done, long total, String unit, OptionalDouble perSecond, Growth growth) {

    /** Returns the amount of work that is left. */
    public long remaining() {
      return Long.compareUnsigned(done, total) < 0 ? total - done : 0;
    }

    /**
     * Returns the estimated time, or empty unless the work advances faster than the total grows.
     */
    public OptionalLong secondsLeft() {
      double gain = perSecond.orElse(0) - growth.perSecond();
      return gain > 0
          ? OptionalLong.of((long) Math.ceil((unsigned(remaining()) + growth.unreported()) / gain))
          : OptionalLong.empty();
    }

    /** Returns a text like {@code 25% (500 of 2000 blocks), 10 blocks/s, about 3 min left}. */
    public String describe() {
      String counts = counts();
      if (perSecond.orElse(0) <= 0) {
        return perSecond.isEmpty() ? counts : counts + ", no recent progress";
      }
      String outlook =
          secondsLeft().isEmpty()
              ? "no faster than the total grows"
              : "about " + time(secondsLeft().orElse(0)) + " left";
      return "%s, %s %s/s, %s".formatted(counts, rate(perSecond.orElse(0)), unit, outlook);
    }

    /** Omits the percentage while the total grows, because it could go backward. */
    private String counts() {
      String counts =
          "%s of %s %s".formatted(Long.toUnsignedString(done), Long.toUnsignedString(total), unit);
      long percent = remaining() == 0 ? 100 : (long) (100 * unsigned(done) / unsigned(total));
      return growth.perSecond() > 0 ? counts : "%s%% (%s)".formatted(percent, counts);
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
  }

  /**
   * The growth of a total.
   *
   * @param unreported the estimated growth since the total last changed
   */
  public record Growth(double perSecond, double unreported) {
    /** The growth of a fixed total. */
    public static final Growth NONE = new Growth(0, 0);
  }

  private record Sample(long count, long nanos) {
    double rateSince(Sample earlier) {
      return unsigned(count - earlier.count()) * 1e9 / (nanos - earlier.nanos());
    }
  }

  /**
   * The recent changes of a total. A total may be updated only every few minutes, so its growth is
   * measured from one change to another.
   */
  private static final class Trend {
    /** The growth has ended if the next change takes this many times as long as the last one. */
    private static final int OVERDUE_FACTOR = 3;

    private Sample older;
    private Sample newer;
    private Sample latest;
    private Duration expiry = INTERVAL;

    Trend(Sample first) {
      older = first;
      newer = first;
      latest = first;
    }

    void add(Sample change) {
      long gapNanos = change.nanos() - latest.nanos();
      expiry = Duration.ofNanos(Math.max(INTERVAL.toNanos(), OVERDUE_FACTOR * gapNanos));
      latest = change;
      if (change.nanos() - newer.nanos() >= INTERVAL.toNanos()) {
        older = newer;
        newer = change;
      }
    }

    Growth growth(Now now) {
      if (latest.nanos() - older.nanos() < MIN_SAMPLE_TIME.toNanos()
          || now.hasPassed(expiry, latest.nanos())) {
        return Growth.NONE;
      }
      double rate = latest.rateSince(older);
      return new Growth(rate, rate * (now.elapsedNanos() - latest.nanos()) / 1e9);
    }
  }

  private final String unit;
  private final Duration quietTime;

  /** The sample from which the rate is measured, or null if the meter is stopped. */
  private @Nullable Sample older;

  private Sample newer = new Sample(0, 0);
  private Trend totals = new Trend(newer);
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
    if (older == null || Long.compareUnsigned(done, newer.count()) < 0) {
      older = current;
      newer = current;
      startNanos = now.elapsedNanos();
      totals = new Trend(new Sample(total, startNanos));
    } else if (now.hasPassed(INTERVAL, newer.nanos())) {
      older = newer;
      newer = current;
    }
    recordTotal(total, now);
    if (!now.hasPassed(quietTime, startNanos)) {
      return Optional.empty();
    }
    OptionalDouble rate =
        now.hasPassed(MIN_SAMPLE_TIME, older.nanos())
            ? OptionalDouble.of(current.rateSince(older))
            : OptionalDouble.empty();
    reading = new Reading(done, total, unit, rate, totals.growth(now));
    if (logged != null && (logged.count() == done || !now.hasPassed(INTERVAL, logged.nanos()))) {
      return Optional.empty();
    }
    logged = current;
    return reading();
  }

  /** A total that shrinks, or changes right after the start, is a correction rather than growth. */
  private void recordTotal(long total, Now now) {
    int change = Long.compareUnsigned(total, totals.latest.count());
    if (change > 0 && now.hasPassed(quietTime, startNanos)) {
      totals.add(new Sample(total, now.elapsedNanos()));
    } else if (change != 0) {
      totals = new Trend(new Sample(total, now.elapsedNanos()));
    }
  }

  private static double unsigned(long value) {
    return value < 0 ? value + 0x1p64 : (double) value;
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
