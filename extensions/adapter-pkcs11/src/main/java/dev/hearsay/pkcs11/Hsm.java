// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.Cryptoki.ObjectClass;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The connection to the tokens of one PKCS #11 library, shared by all keys in the process. After a
 * failure, it reconnects by opening a new session. Reconnecting in this way does not disturb other
 * users of the library. Thread-safe.
 *
 * <p>Not promised: that a method ever returns. Call this class through a {@link Watchdog}.
 */
final class Hsm {

  private final Cryptoki library;
  private final Sessions sessions;
  private final Logins logins;
  private final Map<KeyName, Long> slots = new ConcurrentHashMap<>();

  /** Operations share this lock; {@link #restart} needs it exclusively. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock();

  private volatile boolean initializedHere;

  /** Identifies a private key. */
  record KeyName(TokenSettings token, Bytes id) {}

  Hsm(Cryptoki library) {
    this.library = library;
    this.sessions = new Sessions(library);
    this.logins = new Logins(library);
  }

  /**
   * Finds the token that holds a key, and logs in to it.
   *
   * @return the token's slot
   * @throws TokenException if the key cannot be found or the login fails
   */
  long connect(KeyName key) {
    inUse.readLock().lock();
    try {
      if (library.initialize()) {
        initializedHere = true;
        sessions.forgetAll();
      }
      long slot = new KeySearch(library, sessions, logins, key.token(), key.id()).findSlot();
      slots.put(key, slot);
      return slot;
    } catch (CryptokiException e) {
      throw e.explain(key.token());
    } finally {
      inUse.readLock().unlock();
    }
  }

  /**
   * Signs a hash, reconnecting once if necessary.
   *
   * @throws TokenException if signing fails
   */
  byte[] sign(KeyName key, byte[] hash) {
    inUse.readLock().lock();
    try {
      Optional<byte[]> signature = signIfConnected(key, hash);
      return signature.isPresent()
          ? signature.get()
          : signIn(connect(key), key, hash)
              .orElseThrow(() -> KeySearch.missingKey(key.token(), key.id()));
    } catch (CryptokiException e) {
      throw e.explain(key.token());
    } finally {
      inUse.readLock().unlock();
    }
  }

  private Optional<byte[]> signIfConnected(KeyName key, byte[] hash) {
    Long slot = slots.get(key);
    try {
      return slot == null ? Optional.empty() : signIn(slot, key, hash);
    } catch (CryptokiException disconnected) {
      return Optional.empty();
    }
  }

  /**
   * Signs a hash using the token in the given slot. The key is looked up every time, because an old
   * handle can refer to a different key after the HSM or the library restarts. Returns empty if the
   * key is not visible, for example after a logout.
   */
  private Optional<byte[]> signIn(long slot, KeyName key, byte[] hash) throws CryptokiException {
    return sessions.use(
        slot,
        session -> {
          OptionalLong handle =
              library.findObject(session, ObjectClass.PRIVATE_KEY, key.id().toArray());
          return handle.isPresent()
              ? Optional.of(library.sign(session, handle.getAsLong(), hash))
              : Optional.empty();
        });
  }

  /**
   * Finalizes the library, which closes every session in the process. The next operation
   * reinitializes the library. Does nothing if other code initialized the library, or if a call is
   * still in progress.
   *
   * @return whether the library was finalized
   */
  boolean restart() {
    if (!initializedHere || !inUse.writeLock().tryLock()) {
      return false;
    }
    try {
      sessions.forgetAll();
      library.finalizeLibrary();
      initializedHere = false;
      return true;
    } catch (CryptokiException e) {
      return false;
    } finally {
      inUse.writeLock().unlock();
    }
  }
}
