// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object in a node's response. The node may run a different version of Hearsay, so fields
 * may be missing.
 */
record JsonObject(Map<String, Object> fields) {

  /** Returns a field as text, or an empty string if the field is absent. */
  String text(String name) {
    Object value = fields.get(name);
    return value == null ? "" : value.toString();
  }

  /** Returns the objects in a list field, or an empty list if the field is absent. */
  List<JsonObject> objects(String name) {
    return fields.get(name) instanceof List<?> list
        ? list.stream().map(JsonObject::of).toList()
        : List.of();
  }

  /** Returns a nested object, or an object with no fields if the nested object is absent. */
  JsonObject object(String name) {
    return of(fields.get(name));
  }

  /**
   * Formats a nested object's fields like {@code mychannel 5, other 7}, or returns an empty string
   * if the nested object is absent.
   */
  String pairs(String name) {
    return String.join(
        ", ",
        of(fields.get(name)).fields().entrySet().stream()
            .map(field -> field.getKey() + " " + field.getValue())
            .toList());
  }

  @SuppressWarnings("unchecked") // The parser creates maps with string keys.
  private static JsonObject of(@Nullable Object value) {
    return new JsonObject(value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of());
  }

  /** Returns the first digits of the {@code id} field. Logs use these digits to identify a peer. */
  String shortId() {
    String id = text("id");
    return id.substring(0, Math.min(12, id.length()));
  }

  /** Returns a timestamp field without fractional seconds. */
  String time(String name) {
    return text(name).replaceFirst("\\.\\d+Z$", "Z");
  }
}
