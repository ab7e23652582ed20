// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

/** Thrown when a transport cannot start. The message states the cause and the fix in one line. */
public final class CommException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a one-line message for the operator. */
  public CommException(String message, Throwable cause) {
    super(message, cause);
  }
}
