// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.UsageCheck;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The seeds to simulate. */
sealed interface SeedSelection {
  /** The maximum number of seeds in a range. */
  long MAX_SEEDS = 1_000_000;

  /** One seed, with a full report. */
  record One(long seed) implements SeedSelection {}

  /**
   * Many seeds, with a summary.
   *
   * @param first the first seed
   * @param last the last seed, inclusive
   */
  record Range(long first, long last) implements SeedSelection {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");

    /** Checks that the range is neither empty nor too long. */
    public Range {
      UsageCheck.require(
          first <= last && last - first < MAX_SEEDS,
          "--seeds %s..%s is not a range of 1 to %s seeds".formatted(first, last, MAX_SEEDS));
    }

    /** Parses a range such as {@code 1..200}. */
    static Range parse(String text) {
      Matcher form = FORM.matcher(text);
      UsageCheck.require(form.matches(), "--seeds " + text + " is not a range such as 1..200");
      return new Range(Long.parseLong(form.group(1)), Long.parseLong(form.group(2)));
    }

    /** Returns the number of seeds in the range. */
    long count() {
      return last - first + 1;
    }
  }
}
