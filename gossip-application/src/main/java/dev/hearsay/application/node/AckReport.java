// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import java.util.Collections;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;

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
    StringBuilder json = new StringBuilder("{");
    if (successes > 0) {
      json.append("\"successes\":").append(successes);
    }
    if (!failures.isEmpty()) {
      json.append(successes > 0 ? "," : "").append("\"failures\":{");
      String separator = "";
      for (var failure : failures.entrySet()) {
        json.append(separator);
        appendQuoted(json, failure.getKey());
        json.append(':').append(failure.getValue());
        separator = ",";
      }
      json.append('}');
    }
    return json.append('}').toString();
  }

  private static void appendQuoted(StringBuilder json, String text) {
    json.append('"');
    text.chars().forEach(c -> appendEscaped(json, (char) c));
    json.append('"');
  }

  private static void appendEscaped(StringBuilder json, char c) {
    if (c == '"' || c == '\\') {
      json.append('\\').append(c);
    } else if (c < ' ') {
      json.append("\\u").append(HexFormat.of().toHexDigits(c));
    } else {
      json.append(c);
    }
  }
}
