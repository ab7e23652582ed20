// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.base;

/**
 * The certificates, keys or settings of a node cannot be used. The message has one line for
 * operators: where, why, and how to correct it.
 */
public final class CryptoConfigurationException extends RuntimeException {

  private final String where;
  private final String reason;
  private final String wayOut;

  /**
   * An error that an operator must correct.
   *
   * @param where the file, folder, setting or part of a configuration
   * @param reason what is wrong
   * @param wayOut how to correct it
   */
  public CryptoConfigurationException(String where, String reason, String wayOut) {
    super(oneLine(where + ": " + reason + "; " + wayOut));
    this.where = where;
    this.reason = oneLine(reason);
    this.wayOut = wayOut;
  }

  private static String oneLine(String text) {
    return text.replaceAll("(?:(?<!\\s)\\s+)?[\\r\\n]\\s*", " ");
  }

  /** The file, folder, setting or part of a configuration. */
  public String where() {
    return where;
  }

  /** What is wrong. */
  public String reason() {
    return reason;
  }

  /** How to correct it. */
  public String wayOut() {
    return wayOut;
  }
}
