// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.Hsm.KeyName;
import dev.hearsay.wire.HashFunction;
import java.security.PrivateKey;
import java.security.Provider;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An ECDSA private key that is held in an HSM. The HSM signs with the key and never reveals it. The
 * token does not need to contain a certificate. This class is thread-safe, but each library creates
 * only one signature at a time.
 *
 * <p>Signing fails with a {@link TokenException} if the HSM reports an error or does not respond
 * within 5 seconds. The key reconnects automatically for later signatures.
 *
 * <p>A key does not need to be closed. All keys in a token share one session, which stays open
 * until the process exits.
 */
public final class TokenKey implements PrivateKey {

  /**
   * The number of attempts to open a key. Fabric makes the same number of attempts to open a
   * session, with the same delay between them.
   */
  static final int OPEN_ATTEMPTS = 10;

  private static final Timing TIMING =
      new Timing(Duration.ofSeconds(20), Duration.ofSeconds(5), Duration.ofMillis(100));

  private static final Bytes TEST_HASH = HashFunction.SHA256.hash(Bytes.utf8("test"));

  /**
   * The drivers, keyed by library. Libraries are never unloaded, because they may run their own
   * threads.
   */
  private static final Map<String, Driver> DRIVERS = new ConcurrentHashMap<>();

  private final KeyName name;
  private final Hsm hsm;
  private final Watchdog watchdog;
  private final Timing timing;
  private final boolean exclusive;

  /** The state shared by all keys that use the same library. */
  record Driver(Hsm hsm, Watchdog watchdog, Timing timing) {}

  /** The timeouts, and the delay between attempts to open a key. */
  record Timing(Duration connectTimeout, Duration signTimeout, Duration retryDelay) {}

  private TokenKey(Driver driver, KeyName name, boolean exclusive) {
    this.name = name;
    this.hsm = driver.hsm();
    this.watchdog = driver.watchdog();
    this.timing = driver.timing();
    this.exclusive = exclusive;
  }

  /**
   * Finds a key and checks that it can sign. If the HSM is unavailable, this method makes ten
   * attempts, 100 ms apart, and waits up to 20 seconds for a response. A rejected PIN is never sent
   * again.
   *
   * <p>Your application may use the same library, for example through SunPKCS11. A key opened with
   * this method never finalizes the library, logs out, or closes sessions that it did not open.
   *
   * @param settings the token that holds the key
   * @param id the ID of the key; Fabric uses the SHA-256 hash of the public key
   * @throws TokenException if the key cannot be used
   */
  public static TokenKey open(TokenSettings settings, Bytes id) {
    return open(driver(settings), new KeyName(settings, id), /* exclusive= */ false);
  }

  /**
   * Opens a key like {@link #open(TokenSettings, Bytes)}, but is intended for a process in which
   * only {@code TokenKey} instances use the library. If reconnecting fails, the key also finalizes
   * and reinitializes the library, because some libraries need this after an outage. Finalizing the
   * library closes every session in the process.
   */
  public static TokenKey openExclusive(TokenSettings settings, Bytes id) {
    return open(driver(settings), new KeyName(settings, id), /* exclusive= */ true);
  }

  static TokenKey open(Driver driver, KeyName name, boolean exclusive) {
    TokenKey key = new TokenKey(driver, name, exclusive);
    key.connectWithRetries();
    return key;
  }

  private static Driver driver(TokenSettings settings) {
    return DRIVERS.computeIfAbsent(
        settings.library(),
        library ->
            new Driver(
                new Hsm(new NativeCryptoki(library)),
                new Watchdog(library, System::nanoTime),
                TIMING));
  }

  private void connectWithRetries() {
    for (int attempt = 1; ; attempt++) {
      try {
        connect(/* isRetry= */ attempt > 1);
        return;
      } catch (TokenException e) {
        if (!e.isTemporary()
            || e.getCause() instanceof TimeoutException
            || attempt == OPEN_ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(timing.retryDelay().toNanos());
      }
    }
  }

  private void connect(boolean isRetry) {
    watchdog.call(
        timing.connectTimeout(),
        () -> {
          if (isRetry && exclusive) {
            hsm.restart();
          }
          return hsm.connect(name);
        });
    watchdog.call(timing.signTimeout(), () -> hsm.sign(name, TEST_HASH.toArray()));
  }

  /**
   * Returns the security provider that signs with these keys. It does not need to be registered.
   */
  public static Provider provider() {
    return TokenProvider.INSTANCE;
  }

  /** Signs a hash. The signature is the concatenation of R and S, which have the same length. */
  byte[] sign(byte[] hash) {
    return watchdog.call(timing.signTimeout(), () -> signOrRestart(hash));
  }

  private byte[] signOrRestart(byte[] hash) {
    try {
      return hsm.sign(name, hash);
    } catch (TokenException e) {
      if (exclusive && hsm.restart()) {
        return hsm.sign(name, hash);
      }
      throw e;
    }
  }

  @Override
  public String getAlgorithm() {
    return "EC";
  }

  /** Returns null, because the key has no encoding. */
  @Override
  public @Nullable String getFormat() {
    return null;
  }

  /** Returns null, because the key cannot be extracted. */
  @Override
  public byte @Nullable [] getEncoded() {
    return null;
  }

  @Override
  public String toString() {
    return "key " + name.id().toHex() + " in " + name.token();
  }
}
