// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.base;

/**
 * Thrown when a node's certificates, keys or settings cannot be used. The message is a single line
 * that tells the operator where the problem is, what is wrong and how to fix it.
 *
 * <p>If the cause is a {@link dev.hearsay.domain.port.SigningException}, a key outside the process
 * was unavailable, and the same settings may work later.
 */
public final class CryptoConfigurationException extends RuntimeException {

  private final String where;
  private final String reason;
  private final String wayOut;

  /**
   * Creates an exception for a problem that an operator must fix.
   *
   * @param where the file, directory, setting or configuration section that has the problem
   * @param reason what is wrong
   * @param wayOut how to fix it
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

  /** Returns the file, directory, setting or configuration section that has the problem. */
  public String where() {
    return where;
  }

  /** Returns a description of what is wrong. */
  public String reason() {
    return reason;
  }

  /** Returns the suggested fix. */
  public String wayOut() {
    return wayOut;
  }
}
