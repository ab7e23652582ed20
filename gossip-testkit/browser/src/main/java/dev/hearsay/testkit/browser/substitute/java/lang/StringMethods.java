// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.lang;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Substitute methods for {@link String}. They keep the compiled code small: TeaVM's own {@code
 * format} pulls in the number, date and currency formats of every locale, and its {@code split}
 * pulls in the regular expression engine.
 */
public final class StringMethods {

  private static final String SPECIAL = "\\^$.|?*+()[]{}";

  private StringMethods() {}

  /** Formats a string. Only {@code %s} and {@code %d} are supported. */
  public static String formatted(String self, Object... arguments) {
    StringBuilder text = new StringBuilder();
    int done = 0;
    for (Object argument : arguments) {
      int at = self.indexOf('%', done);
      text.append(self, done, at).append(argument);
      done = at + 2;
      if (!self.startsWith("%s", at) && !self.startsWith("%d", at)) {
        throw new UnsupportedOperationException("neither %s nor %d: " + self);
      }
    }
    return text.append(self, done, self.length()).toString();
  }

  /** Formats a string in the same way as {@link #formatted}. */
  public static String format(String format, Object... arguments) {
    return formatted(format, arguments);
  }

  /** Formats a string in the same way as {@link #formatted}, ignoring the locale. */
  public static String format(Locale locale, String format, Object... arguments) {
    return formatted(format, arguments);
  }

  /**
   * Indents each line. The count must not be negative, and the text must not end with empty lines.
   */
  public static String indent(String self, int count) {
    String spaces = " ".repeat(count);
    return spaces + self.stripTrailing().replace("\n", "\n" + spaces) + "\n";
  }

  /** Splits a string like {@link #split(String, String, int)}, but drops trailing empty strings. */
  public static String[] split(String self, String separator) {
    return split(self, separator, 0);
  }

  /** Splits a string. The separator must not contain regular expression metacharacters. */
  public static String[] split(String self, String separator, int limit) {
    if (separator.isEmpty() || separator.chars().anyMatch(c -> SPECIAL.indexOf(c) >= 0)) {
      throw new UnsupportedOperationException("split by the regular expression " + separator);
    }
    List<String> parts = new ArrayList<>();
    int done = 0;
    int end = self.indexOf(separator);
    while (end >= 0 && parts.size() != limit - 1) {
      parts.add(self.substring(done, end));
      done = end + separator.length();
      end = self.indexOf(separator, done);
    }
    parts.add(self.substring(done));
    while (limit == 0 && done > 0 && !parts.isEmpty() && parts.getLast().isEmpty()) {
      parts.removeLast();
    }
    return parts.toArray(String[]::new);
  }
}
