// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an HSM cannot be used. The message is a single line that gives the cause and the fix.
 */
public final class TokenException extends RuntimeException {

  private final boolean temporary;

  private TokenException(String reason, String fix, boolean temporary, @Nullable Throwable cause) {
    super(reason + "; " + fix, cause);
    this.temporary = temporary;
  }

  static TokenException permanent(String reason, String fix, @Nullable Throwable cause) {
    return new TokenException(reason, fix, false, cause);
  }

  static TokenException unavailable(String reason, @Nullable Throwable cause) {
    return new TokenException(reason, "check the HSM and the connection to it", true, cause);
  }

  /**
   * Returns true if the HSM is unavailable, so the same settings may work later. Returns false if
   * the library, label, PIN or key is misconfigured.
   */
  public boolean isTemporary() {
    return temporary;
  }
}
