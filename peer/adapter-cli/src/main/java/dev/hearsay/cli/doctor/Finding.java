// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.domain.limit.PrintableText;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A problem that the doctor command found.
 *
 * @param evidence a one-line description of what was observed. Parts of it may come from other
 *     peers, so unprintable characters are replaced and long text is truncated
 */
record Finding(Problem problem, String evidence) {
  private static final int MAX_LENGTH = 1_000;

  Finding {
    // Unlike the log, a diagnosis shows where a name contains an invisible character.
    evidence = PrintableText.of(evidence.replaceAll("\\p{Cntrl}+", " "), MAX_LENGTH);
  }

  /** Returns the fields for JSON output. */
  Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("mistake", problem.key());
    fields.put("evidence", evidence);
    fields.put("consequence", problem.consequence());
    fields.put("remedy", problem.remedy());
    return fields;
  }
}
