// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lends out sessions. One session is kept open for each token that has a key, however many keys are
 * opened, because some HSMs allow only a few sessions. Thread-safe: a session that is in use is not
 * lent out again, so an operation that never returns does not block later ones.
 */
final class Sessions {

  private final Cryptoki library;
  private final Set<Long> keptSlots = ConcurrentHashMap.newKeySet();
  private final Map<Long, Long> idleBySlot = new ConcurrentHashMap<>();

  /** Something to do in a session. */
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
      // The handle of a session that is gone may soon belong to the host application.
      if (!e.isSessionGone()) {
        close(session);
      }
      throw e;
    }
  }

  /** Keeps a session with this slot open from now on, and with it the login. */
  void keepOpen(long slot) {
    keptSlots.add(slot);
  }

  /** Forgets all sessions, because the library has ended them. */
  void forgetAll() {
    idleBySlot.clear();
  }

  /** Some HSMs refuse read-only sessions, and write-protected tokens refuse read-write ones. */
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
      // The session is not used again either way.
    }
  }
}
