// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A pool of PKCS #11 sessions. Some HSMs allow only a few sessions, so just one session is kept
 * open for each token that holds a key, no matter how many keys are opened. A session that is in
 * use is never handed to another operation, so an operation that hangs does not block later
 * operations. This class is thread-safe.
 */
final class Sessions {

  private final Cryptoki library;
  private final Set<Long> keptSlots = ConcurrentHashMap.newKeySet();
  private final Map<Long, Long> idleBySlot = new ConcurrentHashMap<>();

  /** An operation to run in a session. */
  @FunctionalInterface
  interface Operation<T> {
    T run(long session) throws CryptokiException;
  }

  Sessions(Cryptoki library) {
    this.library = library;
  }

  /** Runs an operation in a session. If the library reports a failure, the session is dropped. */
  <T> T use(long slot, Operation<T> operation) throws CryptokiException {
    Long idle = idleBySlot.remove(slot);
    long session = idle == null ? open(slot) : idle;
    try {
      T result = operation.run(session);
      giveBack(slot, session);
      return result;
    } catch (TokenException e) {
      giveBack(slot, session);
      throw e;
    } catch (CryptokiException e) {
      // Do not close a session that no longer exists, because its handle may have been reassigned
      // to the host application.
      if (!e.isSessionGone()) {
        close(session);
      }
      throw e;
    }
  }

  /**
   * Keeps a session open for this slot from now on. The open session also keeps the process logged
   * in.
   */
  void keepOpen(long slot) {
    keptSlots.add(slot);
  }

  /** Forgets all sessions, because the library has closed them. */
  void forgetAll() {
    idleBySlot.clear();
  }

  /**
   * Opens a read-write session, falling back to read-only. Some HSMs reject read-only sessions, and
   * write-protected tokens reject read-write sessions.
   */
  private long open(long slot) throws CryptokiException {
    try {
      return library.openSession(slot, /* readWrite= */ true);
    } catch (CryptokiException readWriteFailure) {
      try {
        return library.openSession(slot, /* readWrite= */ false);
      } catch (CryptokiException readOnlyFailure) {
        throw readOnlyFailure.isConnectionLost() ? readOnlyFailure : readWriteFailure;
      }
    }
  }

  private void giveBack(long slot, long session) {
    if (!keptSlots.contains(slot) || idleBySlot.putIfAbsent(slot, session) != null) {
      close(session);
    }
  }

  private void close(long session) {
    try {
      library.closeSession(session);
    } catch (CryptokiException alreadyGone) {
      // The session is never used again, whether or not closing it succeeded.
    }
  }
}
