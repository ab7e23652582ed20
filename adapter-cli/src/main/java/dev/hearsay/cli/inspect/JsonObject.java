// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON object in the response of a node, which may be of another version than this program. */
record JsonObject(Map<String, Object> fields) {

  /** A field as text; empty if it is absent. */
  String text(String name) {
    Object value = fields.get(name);
    return value == null ? "" : value.toString();
  }

  /** The objects in a list; empty if it is absent. */
  List<JsonObject> objects(String name) {
    return fields.get(name) instanceof List<?> list
        ? list.stream().map(JsonObject::of).toList()
        : List.of();
  }

  /** An object; one without fields if it is absent. */
  JsonObject object(String name) {
    return of(fields.get(name));
  }

  /** The fields of an object, such as {@code mychannel 5, other 7}; empty if it is absent. */
  String pairs(String name) {
    return String.join(
        ", ",
        of(fields.get(name)).fields().entrySet().stream()
            .map(field -> field.getKey() + " " + field.getValue())
            .toList());
  }

  @SuppressWarnings("unchecked") // the parser creates maps with names as keys
  private static JsonObject of(@Nullable Object value) {
    return new JsonObject(value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of());
  }

  /** The first digits of the field {@code id}, by which logs name a peer. */
  String shortId() {
    String id = text("id");
    return id.substring(0, Math.min(12, id.length()));
  }

  /** A time without its fractions of a second. */
  String time(String name) {
    return text(name).replaceFirst("\\.\\d+Z$", "Z");
  }
}
