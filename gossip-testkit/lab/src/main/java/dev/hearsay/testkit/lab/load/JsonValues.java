// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import java.util.LinkedHashMap;
import java.util.Map;

/** Conversions that the JSON results of several commands share. */
public final class JsonValues {
  private JsonValues() {}

  /** Returns the counts keyed by enum constant name, in the same order. */
  public static Map<String, Long> byName(Map<? extends Enum<?>, Long> counts) {
    Map<String, Long> json = new LinkedHashMap<>();
    counts.forEach((kind, count) -> json.put(kind.name(), count));
    return json;
  }

  /** Rounds a value to two decimal places. */
  public static double hundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }
}
