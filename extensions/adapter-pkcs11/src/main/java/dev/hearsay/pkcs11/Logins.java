// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import dev.hearsay.pkcs11.Cryptoki.Token;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Logs in to tokens without triggering a lockout. A token locks itself after a few wrong PINs, so a
 * PIN that may be wrong is sent to each token only once during the lifetime of the process.
 * Thread-safe.
 */
final class Logins {

  private final Cryptoki library;
  private final Set<Attempt> accepted = ConcurrentHashMap.newKeySet();
  private final Set<Attempt> inProgress = ConcurrentHashMap.newKeySet();
  private final Map<Attempt, TokenException> refused = new ConcurrentHashMap<>();

  /**
   * A combination of PIN and token. The slot is omitted because it can change when the HSM
   * restarts.
   */
  private record Attempt(TokenSettings settings, String serialNumber) {}

  Logins(Cryptoki library) {
    this.library = library;
  }

  /**
   * Logs in, unless the token has rejected this PIN before.
   *
   * @throws TokenException if the PIN is rejected, or an earlier login has not returned yet
   * @throws CryptokiException if the login fails for a reason other than the PIN
   */
  void login(long session, Token token, TokenSettings settings) throws CryptokiException {
    Attempt attempt = new Attempt(settings, token.serialNumber());
    if (!inProgress.add(attempt)) {
      throw TokenException.unavailable(settings + " has not responded to an earlier login", null);
    }
    try {
      TokenException refusal = refused.get(attempt);
      if (refusal != null) {
        throw refusal;
      }
      library.login(session, settings.pin());
      accepted.add(attempt);
    } catch (CryptokiException e) {
      // Some libraries report a wrong PIN as a general error.
      if (e.isPinRefused() || (!e.isConnectionLost() && !accepted.contains(attempt))) {
        TokenException refusal = e.explain(settings);
        refused.put(attempt, refusal);
        throw refusal;
      }
      throw e;
    } finally {
      inProgress.remove(attempt);
    }
  }
}
