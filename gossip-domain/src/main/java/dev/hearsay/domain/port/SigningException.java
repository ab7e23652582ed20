// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

/** Thrown when this node's key cannot be used for signing. A later attempt may succeed. */
public final class SigningException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a one-line message for the operator. */
  public SigningException(String message, Throwable cause) {
    super(message, cause);
  }
}
