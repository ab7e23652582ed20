// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import java.util.Collections;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of sending a message to several peers and asking them to acknowledge it.
 *
 * @param successes the number of peers that acknowledged the message
 * @param failures the number of times each error occurred, sorted by error message
 */
public record AckReport(int successes, SortedMap<String, Integer> failures) {

  /** The report for a message that was not sent to any peer. */
  public static final AckReport NOBODY = new AckReport(0, new TreeMap<>());

  /** Makes an unmodifiable copy of the failures. */
  public AckReport {
    failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
  }

  /**
   * Returns the report in the format of Fabric's error messages: a JSON object that omits zero
   * values.
   */
  public String toJson() {
    StringJoiner json = new StringJoiner(",", "{", "}");
    if (successes > 0) {
      json.add("\"successes\":" + successes);
    }
    if (!failures.isEmpty()) {
      StringJoiner counts = new StringJoiner(",", "{", "}");
      failures.forEach((error, count) -> counts.add(quoted(error) + ":" + count));
      json.add("\"failures\":" + counts);
    }
    return json.toString();
  }

  private static String quoted(String text) {
    return text.chars()
        .mapToObj(c -> escaped((char) c))
        .collect(Collectors.joining("", "\"", "\""));
  }

  private static String escaped(char c) {
    if (c == '"' || c == '\\') {
      return "\\" + c;
    }
    return c < ' ' ? "\\u" + HexFormat.of().toHexDigits(c) : String.valueOf(c);
  }
}
