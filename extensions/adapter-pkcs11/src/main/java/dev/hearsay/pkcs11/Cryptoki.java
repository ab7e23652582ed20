// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import java.util.List;
import java.util.OptionalLong;

/**
 * The functions of a PKCS #11 library that are needed for signing. Implementations are thread-safe,
 * except that each session may be used by only one thread at a time.
 *
 * <p>{@code C_Logout} and {@code C_CloseAllSessions} are deliberately omitted, because they affect
 * all code in the process that uses the token.
 *
 * <p>Not promised: that a call ever returns.
 */
interface Cryptoki {

  /**
   * A token, as described by {@code C_GetTokenInfo}.
   *
   * @param label the token's label, or empty if the token is not initialized
   */
  record Token(long slot, String label, String serialNumber, PinState pinState) {}

  /** How close a token is to locking its user PIN. The values are ordered from safest to locked. */
  enum PinState {
    NO_FAILURES,
    SOME_FAILURES,
    FINAL_TRY_OR_LOCKED
  }

  /** The kinds of objects that a search can be limited to. */
  enum ObjectClass {
    ANY,
    PRIVATE_KEY
  }

  /**
   * Loads and initializes the library.
   *
   * @return false if it was already initialized
   * @throws TokenException if the library cannot be loaded
   */
  boolean initialize() throws CryptokiException;

  /**
   * Calls {@code C_Finalize}, which closes every session in the process. No other call may be in
   * progress.
   */
  void finalizeLibrary() throws CryptokiException;

  /** Returns the slots that contain a token. */
  List<Long> getSlotList() throws CryptokiException;

  Token getTokenInfo(long slot) throws CryptokiException;

  long openSession(long slot, boolean readWrite) throws CryptokiException;

  void closeSession(long session) throws CryptokiException;

  /**
   * Logs the process in to the session's token. Does nothing if the process is already logged in.
   */
  void login(long session, String pin) throws CryptokiException;

  /** Finds an object by its {@code CKA_ID}. Private objects are visible only after login. */
  OptionalLong findObject(long session, ObjectClass kind, byte[] id) throws CryptokiException;

  /**
   * Signs a hash with ECDSA. The signature is the concatenation of R and S, which have the same
   * length.
   */
  byte[] sign(long session, long key, byte[] hash) throws CryptokiException;
}
