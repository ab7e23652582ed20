// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import org.jspecify.annotations.Nullable;

/** An HSM cannot be used. The message is one line with the cause and the fix. */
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
   * True if the HSM is unavailable, so that the same settings may work later. False if the settings
   * are wrong: the library, the label, the PIN or the key.
   */
  public boolean isTemporary() {
    return temporary;
  }
}
