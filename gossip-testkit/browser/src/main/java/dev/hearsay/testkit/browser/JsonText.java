// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import java.util.List;
import java.util.Map;

/**
 * A minimal JSON writer. A JSON library would add more JavaScript to the page than all of the
 * compiled node code does.
 */
final class JsonText {
  private static final int HEXADECIMAL = 16;
  private static final int FOUR_DIGITS = 0x10000;

  private JsonText() {}

  /** Converts a map, list, string, number or boolean to JSON. */
  static String of(Object value) {
    StringBuilder text = new StringBuilder();
    write(value, text);
    return text.toString();
  }

  private static void write(Object value, StringBuilder text) {
    switch (value) {
      case Map<?, ?> map -> {
        text.append('{');
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          text.append(separator);
          quote(String.valueOf(entry.getKey()), text);
          text.append(':');
          write(entry.getValue(), text);
          separator = ",";
        }
        text.append('}');
      }
      case List<?> list -> {
        text.append('[');
        String separator = "";
        for (Object element : list) {
          text.append(separator);
          write(element, text);
          separator = ",";
        }
        text.append(']');
      }
      case Number number -> text.append(number);
      case Boolean truth -> text.append(truth);
      default -> quote(value.toString(), text);
    }
  }

  private static void quote(String value, StringBuilder text) {
    text.append('"');
    for (int i = 0; i < value.length(); i++) {
      char character = value.charAt(i);
      if (character == '"' || character == '\\') {
        text.append('\\').append(character);
      } else if (character < ' ') {
        text.append("\\u")
            .append(Integer.toString(FOUR_DIGITS + character, HEXADECIMAL).substring(1));
      } else {
        text.append(character);
      }
    }
    text.append('"');
  }
}
