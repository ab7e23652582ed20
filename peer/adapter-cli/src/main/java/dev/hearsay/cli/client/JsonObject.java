// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object in a node's response. The node may run a different version of Hearsay, so fields
 * may be missing.
 */
public record JsonObject(Map<String, Object> fields) {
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

  /**
   * Parses a JSON object. The caller limits the length of the text. This method limits the nesting
   * depth and the number of objects that parsing creates.
   *
   * @throws IllegalArgumentException if the text is not a JSON object or exceeds a limit; the
   *     message is a single line
   */
  public static JsonObject parse(String text) {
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
    return new JsonObject(fields);
  }

  /**
   * Returns a field that every version sends.
   *
   * @throws IllegalArgumentException if the field is absent or has another type
   */
  <T> T required(String name, Class<T> type) {
    Object value = fields.get(name);
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException("'" + name + "' is missing or has the wrong type");
    }
    return type.cast(value);
  }

  /** Returns a field as text, or an empty string if the field is absent. */
  public String text(String name) {
    Object value = fields.get(name);
    return value == null ? "" : value.toString();
  }

  /** Returns the objects in a list field, or an empty list if the field is absent. */
  public List<JsonObject> objects(String name) {
    return fields.get(name) instanceof List<?> list
        ? list.stream().map(JsonObject::of).toList()
        : List.of();
  }

  /** Returns a nested object, or an object with no fields if the nested object is absent. */
  public JsonObject object(String name) {
    return of(fields.get(name));
  }

  /**
   * Formats a nested object's fields like {@code mychannel 5, other 7}, or returns an empty string
   * if the nested object is absent.
   */
  public String pairs(String name) {
    return object(name).fields().entrySet().stream()
        .map(field -> field.getKey() + " " + field.getValue())
        .collect(Collectors.joining(", "));
  }

  @SuppressWarnings("unchecked") // The parser creates maps with string keys.
  private static JsonObject of(@Nullable Object value) {
    return new JsonObject(value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of());
  }

  /** Returns the first digits of the {@code id} field. Logs use these digits to identify a peer. */
  public String shortId() {
    String id = text("id");
    return id.substring(0, Math.min(12, id.length()));
  }

  /** Returns a timestamp field without fractional seconds. */
  public String time(String name) {
    return text(name).replaceFirst("\\.\\d+Z$", "Z");
  }
}
