// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.pem;

/**
 * Thrown when a certificate, CRL or key cannot be used. The one-line message identifies the file,
 * if there is one, and suggests a fix.
 */
public final class UnusableMaterialException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception without a cause. */
  public UnusableMaterialException(String message) {
    super(message);
  }

  /** Creates an exception caused by a JDK error. */
  public UnusableMaterialException(String message, Throwable cause) {
    super(message, cause);
  }
}
