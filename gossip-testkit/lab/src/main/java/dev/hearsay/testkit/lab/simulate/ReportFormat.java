// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the numbers, durations and lines in simulation reports. */
final class ReportFormat {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double MILLION = 1e6;

  private ReportFormat() {}

  /** Formats a duration, for example as {@code 81.2 ms}, {@code 4.2 s} or {@code 9 min 3 s}. */
  static String time(Duration time) {
    if (time.compareTo(Duration.ofSeconds(1)) < 0) {
      return number(time.toNanos() / NANOS_PER_MILLI) + " ms";
    }
    if (time.compareTo(Duration.ofMinutes(1)) < 0) {
      return number(time.toMillis() / 1_000.0) + " s";
    }
    long minutes = time.toMinutes();
    String rest = time.toSecondsPart() == 0 ? "" : " " + time.toSecondsPart() + " s";
    return minutes + " min" + rest;
  }

  /** Formats a number with one decimal place, which is omitted if it is 0. */
  static String number(double value) {
    String text = String.format(Locale.ROOT, "%,.1f", value);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  /** Formats a ratio with two decimal places. */
  static String ratio(double value) {
    return String.format(Locale.ROOT, "%,.2f", value);
  }

  static String count(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** Formats a count followed by a singular or plural noun. */
  static String count(long value, String thing) {
    return count(value) + " " + thing + (value == 1 ? "" : "s");
  }

  static String bytes(long bytes) {
    return bytes < MILLION ? count(bytes, "byte") : number(bytes / MILLION) + " MB";
  }

  /**
   * Formats counts by name, one per line and largest first.
   *
   * @param label the prefix for the first line
   */
  static List<String> counts(String label, Map<String, Long> counts) {
    List<Map.Entry<String, Long>> sorted =
        counts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList();
    int width = sorted.stream().mapToInt(entry -> count(entry.getValue()).length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, Long> entry : sorted) {
      String count = TextTable.right(count(entry.getValue()), width);
      lines.add(line(lines.isEmpty() ? label : "", count + " " + entry.getKey()));
    }
    return lines;
  }

  /** Formats a labeled line. */
  static String line(String label, String text) {
    return "  %-12s%s".formatted(label, text);
  }
}
