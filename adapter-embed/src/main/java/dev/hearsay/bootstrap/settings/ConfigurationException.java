// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.settings;

/**
 * The configuration or an option cannot be used. The message is one line for the operator: the file
 * or variable, the key, its value, what is wrong with it and what to do.
 */
public final class ConfigurationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with one line for the operator; line breaks become spaces. */
  public ConfigurationException(String line) {
    super(onOneLine(line));
  }

  /** Creates an exception with one line for the operator and its cause. */
  public ConfigurationException(String line, Throwable cause) {
    super(onOneLine(line), cause);
  }

  private static String onOneLine(String text) {
    // the lookbehind scans each run of spaces only once
    return text.strip().replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", " ");
  }
}
