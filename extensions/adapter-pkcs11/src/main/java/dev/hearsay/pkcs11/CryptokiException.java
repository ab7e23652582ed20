// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Set;

/** Thrown when a function in a PKCS #11 library fails. */
final class CryptokiException extends Exception {

  static final long OK = 0;
  static final long ALREADY_LOGGED_IN = 0x100;
  static final long ALREADY_INITIALIZED = 0x191;

  /**
   * The codes for a PIN that is wrong, invalid, too short, too long, expired, locked, or not set.
   */
  private static final Set<Long> PIN_REFUSED = Set.of(0xA0L, 0xA1L, 0xA2L, 0xA3L, 0xA4L, 0x102L);

  /**
   * The codes for a key that has the wrong size or type or is not allowed to sign, and for a token
   * that does not support ECDSA.
   */
  private static final Set<Long> KEY_UNSUITABLE = Set.of(0x62L, 0x63L, 0x68L, 0x70L);

  /** The codes for a closed or invalid session, and for a finalized library. */
  private static final Set<Long> SESSION_GONE = Set.of(0xB0L, 0xB3L, 0x190L);

  /** The codes for a failed or removed device, and for a missing token. */
  private static final Set<Long> DEVICE_GONE = Set.of(0x30L, 0x32L, 0xE0L);

  /** The names of the codes that operators see most often. */
  private static final Map<Long, String> NAMES =
      Map.ofEntries(
          entry(0x05L, "CKR_GENERAL_ERROR"),
          entry(0x06L, "CKR_FUNCTION_FAILED"),
          entry(0x30L, "CKR_DEVICE_ERROR"),
          entry(0x32L, "CKR_DEVICE_REMOVED"),
          entry(0x68L, "CKR_KEY_FUNCTION_NOT_PERMITTED"),
          entry(0xA0L, "CKR_PIN_INCORRECT"),
          entry(0xA4L, "CKR_PIN_LOCKED"),
          entry(0xB1L, "CKR_SESSION_COUNT"),
          entry(0xB3L, "CKR_SESSION_HANDLE_INVALID"),
          entry(0xE0L, "CKR_TOKEN_NOT_PRESENT"),
          entry(0xE2L, "CKR_TOKEN_WRITE_PROTECTED"),
          entry(0x101L, "CKR_USER_NOT_LOGGED_IN"));

  private final long code;

  CryptokiException(String function, long code) {
    super(function + " returned " + NAMES.getOrDefault(code, "0x" + Long.toHexString(code)));
    this.code = code;
  }

  /** Returns the {@code CKR_} code that the function returned. */
  long code() {
    return code;
  }

  boolean isPinRefused() {
    return PIN_REFUSED.contains(code);
  }

  boolean isSessionGone() {
    return SESSION_GONE.contains(code);
  }

  boolean isConnectionLost() {
    return isSessionGone() || DEVICE_GONE.contains(code);
  }

  /** Explains the failure to an operator. */
  TokenException explain(TokenSettings token) {
    if (isPinRefused()) {
      return TokenException.permanent(
          token + " rejected the PIN: " + getMessage(),
          "correct the PIN before restarting, because too many failed attempts lock the token",
          this);
    }
    String reason = token + " cannot be used: " + getMessage();
    return KEY_UNSUITABLE.contains(code)
        ? TokenException.permanent(reason, "use an ECDSA key that is allowed to sign", this)
        : TokenException.unavailable(reason, this);
  }
}
