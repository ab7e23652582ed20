// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

/**
 * A setting, an option or a file that the operator supplied cannot be used. The message is one
 * line: the file or environment variable, the key, its value, what is wrong with it, and how to fix
 * it.
 */
public class SetupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with one line for the operator; line breaks become spaces. */
  public SetupException(String line) {
    super(onOneLine(line));
  }

  /** Creates an exception with one line for the operator and its cause. */
  public SetupException(String line, Throwable cause) {
    super(onOneLine(line), cause);
  }

  private static String onOneLine(String text) {
    // the lookbehind scans each run of spaces only once
    return text.strip().replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", " ");
  }
}
