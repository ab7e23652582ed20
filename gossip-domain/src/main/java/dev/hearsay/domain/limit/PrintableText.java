// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.limit;

/**
 * Sanitizes untrusted text so that it cannot control a terminal or forge a line of output. Control
 * characters, line and paragraph separators, unpaired surrogates, and invisible formatting
 * characters, which can change the text direction, are unprintable.
 */
public final class PrintableText {
  private static final int MAX_NAME_LENGTH = 64;

  private PrintableText() {}

  /** Replaces each unprintable character with a question mark. */
  public static String of(String text) {
    StringBuilder result = new StringBuilder();
    text.codePoints().forEach(c -> result.appendCodePoint(isPrintable(c) ? c : '?'));
    return result.toString();
  }

  /** Like {@link #of(String)}, but replaces everything after {@code maxLength} with an ellipsis. */
  public static String of(String text, int maxLength) {
    return text.length() <= maxLength ? of(text) : of(text.substring(0, maxLength)) + "…";
  }

  /** Sanitizes a name that a message quotes, and truncates it to 64 characters. */
  public static String name(String name) {
    return of(name, MAX_NAME_LENGTH);
  }

  /** Replaces each run of unprintable characters with a space. */
  public static String oneLine(String text) {
    return replaceRuns(text, "");
  }

  /** Like {@link #oneLine}, but keeps the line breaks and tabs that a stack trace needs. */
  public static String multiline(String text) {
    return replaceRuns(text, "\r\n\t");
  }

  private static String replaceRuns(String text, String exempt) {
    StringBuilder result = new StringBuilder();
    boolean isInRun = false;
    for (int c : text.codePoints().toArray()) {
      boolean isKept = isPrintable(c) || exempt.indexOf(c) >= 0;
      if (isKept) {
        result.appendCodePoint(c);
      } else if (!isInRun) {
        result.append(' ');
      }
      isInRun = !isKept;
    }
    return result.toString();
  }

  private static boolean isPrintable(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }
}
