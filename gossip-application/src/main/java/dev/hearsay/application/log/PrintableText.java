// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import java.util.stream.Collectors;

/**
 * Sanitizes text from other nodes so that it cannot control a terminal or forge an additional line
 * of output.
 */
public final class PrintableText {

  private PrintableText() {}

  /** Replaces each non-printable character with a question mark. */
  public static String of(String text) {
    return text.codePoints()
        .mapToObj(c -> isPrintable(c) ? Character.toString(c) : "?")
        .collect(Collectors.joining());
  }

  /**
   * Returns whether a character is printable. Control characters and characters that change the
   * text direction are not.
   */
  static boolean isPrintable(int c) {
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
