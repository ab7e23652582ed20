// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

/**
 * Thrown when a setting, option or file that the operator supplied cannot be used. The message is a
 * single line that gives the file or environment variable, the key, its value, the problem and the
 * fix.
 */
public class SetupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a one-line message for the operator. Line breaks become spaces. */
  public SetupException(String line) {
    super(onOneLine(line));
  }

  /** Creates an exception with a one-line message for the operator and a cause. */
  public SetupException(String line, Throwable cause) {
    super(onOneLine(line), cause);
  }

  private static String onOneLine(String text) {
    // The lookbehind ensures that each run of whitespace is scanned only once.
    return text.strip().replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", " ");
  }
}
