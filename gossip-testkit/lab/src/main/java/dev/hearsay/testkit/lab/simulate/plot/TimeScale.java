// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Maps times to positions on an axis. */
sealed interface TimeScale {
  /**
   * A linear scale is used if the ratio of the longest time to the shortest time is at most this
   * value.
   */
  double MAX_LINEAR_RATIO = 100;

  /**
   * Returns a scale that includes both times. The scale is linear if the times are not too far
   * apart, and logarithmic otherwise.
   */
  static TimeScale between(double shortest, double longest) {
    return longest <= shortest * MAX_LINEAR_RATIO
        ? new Linear(longest * 1.05)
        : Logarithmic.around(shortest, longest);
  }

  /** Converts a time to the unit of all scales, milliseconds. */
  static double millis(Duration time) {
    return time.toNanos() / 1e6;
  }

  /** Returns the time at a position from 0 to 1. */
  double millisAt(double place);

  /**
   * Returns the position of a time, from 0 to 1. Times outside the axis are clamped to its ends.
   */
  double place(double millis);

  /** Returns the labeled tick marks. */
  List<Tick> ticks();

  /** A tick mark with its label, such as {@code 2 min}. */
  record Tick(double millis, String name) {
    private static final double SECOND = 1e3;
    private static final double MINUTE = 60e3;
    private static final double HOUR = 3_600e3;

    private static Tick at(double millis) {
      return new Tick(millis, name(millis));
    }

    private static String name(double millis) {
      if (millis == 0) {
        return "0";
      }
      if (isWhole(millis / HOUR)) {
        return format(millis / HOUR, "h");
      }
      if (isWhole(millis / MINUTE)) {
        return format(millis / MINUTE, "min");
      }
      return millis >= SECOND ? format(millis / SECOND, "s") : format(millis, "ms");
    }

    private static boolean isWhole(double value) {
      return value > 0.5 && Math.abs(value - Math.rint(value)) < 1e-9;
    }

    private static String format(double value, String unit) {
      String number = String.format(Locale.ROOT, "%.3f", value).replaceAll("\\.?0{1,3}$", "");
      return number + " " + unit;
    }
  }

  /** A linear scale from 0 to {@code end}. */
  record Linear(double end) implements TimeScale {
    private static final double[] STEPS = {
      1, 2, 5, 10, 20, 50, 100, 200, 500, 1e3, 2e3, 5e3, 10e3, 15e3, 30e3, 60e3, 120e3, 300e3,
      600e3, 1_800e3, 3_600e3, 7_200e3, 21_600e3, 43_200e3, 86_400e3
    };
    private static final int MAX_TICKS = 9;

    @Override
    public double millisAt(double place) {
      return end * place;
    }

    @Override
    public double place(double millis) {
      return Math.clamp(millis / end, 0, 1);
    }

    @Override
    public List<Tick> ticks() {
      double step = STEPS[STEPS.length - 1];
      for (int i = STEPS.length - 1; i >= 0 && end / STEPS[i] <= MAX_TICKS; i--) {
        step = STEPS[i];
      }
      List<Tick> ticks = new ArrayList<>();
      for (int i = 0; i * step <= end; i++) {
        ticks.add(Tick.at(i * step));
      }
      return ticks;
    }
  }

  /**
   * A logarithmic scale.
   *
   * @param begin the lower bound, greater than 0
   * @param end the upper bound, greater than {@code begin}
   */
  record Logarithmic(double begin, double end) implements TimeScale {
    private static final int TEN = 10;

    /** Returns a scale that includes both times and starts and ends at powers of ten. */
    static Logarithmic around(double shortest, double longest) {
      double begin = Math.pow(TEN, Math.floor(Math.log10(Math.max(shortest, 1e-3))));
      double end = Math.pow(TEN, Math.ceil(Math.log10(Math.max(longest, begin))));
      return new Logarithmic(begin, end > begin ? end : begin * TEN);
    }

    @Override
    public double millisAt(double place) {
      return begin * Math.pow(end / begin, place);
    }

    @Override
    public double place(double millis) {
      return Math.clamp(Math.log(Math.max(millis, begin) / begin) / Math.log(end / begin), 0, 1);
    }

    @Override
    public List<Tick> ticks() {
      List<Tick> ticks = new ArrayList<>();
      for (double millis = begin; millis <= end * 1.01; millis *= TEN) {
        ticks.add(Tick.at(millis));
      }
      return ticks;
    }
  }
}
