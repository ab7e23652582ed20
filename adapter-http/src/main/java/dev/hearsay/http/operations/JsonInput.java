// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.util.Map;

/**
 * Parses JSON received over HTTP. The caller limits the length of the text. This class limits the
 * nesting depth and the number of objects that parsing creates.
 */
public final class JsonInput {
  private static final int MAX_DEPTH = 50;

  /** The token limit, which is high enough for the state of thousands of nodes. */
  private static final int MAX_TOKENS = 1_000_000;

  private static final JSON PARSER =
      JSON.builder(
              JsonFactory.builder()
                  // Otherwise, the parser retains the field names of earlier inputs.
                  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_DEPTH)
                          .maxTokenCount(MAX_TOKENS)
                          .build())
                  .build())
          .build();

  private JsonInput() {}

  /**
   * Parses a JSON object.
   *
   * @throws IllegalArgumentException if the text is not a JSON object or exceeds a limit; the
   *     message is a single line
   */
  public static Map<String, Object> object(String text) {
    Map<String, Object> fields;
    try {
      fields = PARSER.mapFrom(text);
    } catch (IOException malformed) {
      String reason = String.valueOf(malformed.getMessage()).lines().findFirst().orElse("");
      throw new IllegalArgumentException("not a JSON object: " + reason, malformed);
    }
    if (fields == null) {
      throw new IllegalArgumentException("not a JSON object: null");
    }
    return fields;
  }
}
