// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parser for durations in Go syntax, which Fabric's files use. A duration consists of numbers
 * with units, such as {@code 4s}, {@code 1500ms}, {@code 1.5s} or {@code 1h30m}. Only {@code 0} may
 * omit the unit.
 */
public final class GoDuration {
  private static final Pattern PART =
      Pattern.compile("(\\d{1,18}(?:\\.\\d{0,9})?|\\.\\d{1,9})(ns|us|µs|μs|ms|s|m|h)");
  private static final Pattern WHOLE = Pattern.compile("\\+?(?:" + PART.pattern() + "){1,7}");

  private static final Pattern JAVA_DURATION =
      Pattern.compile(
          "\\bPT(?=\\d)(\\d{1,12}H)?(\\d{1,2}M)?(\\d{1,2}(\\.\\d{1,9})?S)?(?<=[HMS])\\b");

  private static final Map<String, Long> NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "µs", 1_000L,
          "μs", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L);

  private GoDuration() {}

  /**
   * Parses {@code text}, or returns empty if it is not a duration, is negative or exceeds 292
   * years.
   */
  public static Optional<Duration> parse(String text) {
    if (text.equals("0")) {
      return Optional.of(Duration.ZERO);
    }
    if (!WHOLE.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal nanos = BigDecimal.ZERO;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      nanos = nanos.add(nanos(part.group(1), part.group(2)));
    }
    return nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(nanos.longValue()));
  }

  /** Formats a duration so that {@link #parse} reads it, such as {@code 1.5s}. */
  public static String format(Duration duration) {
    return new BigDecimal(duration.getSeconds())
            .add(BigDecimal.valueOf(duration.getNano(), 9))
            .stripTrailingZeros()
            .toPlainString()
        + "s";
  }

  /** Rewrites the durations that Java has written into a message, such as {@code PT2S}. */
  public static String formatAllIn(String message) {
    return JAVA_DURATION
        .matcher(message)
        .replaceAll(found -> format(Duration.parse(found.group())));
  }

  private static BigDecimal nanos(String number, String unit) {
    return new BigDecimal(number).multiply(BigDecimal.valueOf(NANOS.getOrDefault(unit, 0L)));
  }
}
