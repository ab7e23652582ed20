// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.Cryptoki.ObjectClass;
import dev.hearsay.pkcs11.Cryptoki.PinState;
import dev.hearsay.pkcs11.Cryptoki.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A single search for the token that holds a private key. A successful search leaves the process
 * logged in to that token.
 *
 * <p>Several tokens can have the same label. On a YubiHSM, the label cannot even be changed.
 * Private keys are visible only after a login, but the PIN may be valid for only one of the tokens,
 * and each failed login brings a token closer to lockout. The search therefore first tries tokens
 * that have a public key or a certificate with the key's ID, because those objects are visible
 * without a login. It then tries the remaining tokens, starting with those that have no failed
 * logins, and skips any token that would be locked by one more wrong PIN.
 */
final class KeySearch {

  private final Cryptoki library;
  private final Sessions sessions;
  private final Logins logins;
  private final TokenSettings settings;
  private final Bytes id;

  /** The reasons why some tokens could not be searched. */
  private final List<TokenException> failures = new ArrayList<>();

  KeySearch(Cryptoki library, Sessions sessions, Logins logins, TokenSettings settings, Bytes id) {
    this.library = library;
    this.sessions = sessions;
    this.logins = logins;
    this.settings = settings;
    this.id = id;
  }

  /**
   * Returns the slot of the token that holds the key.
   *
   * @throws TokenException if no such token is found
   */
  long findSlot() throws CryptokiException {
    List<Token> tokens = tokensWithLabel();
    List<Token> unlikely = new ArrayList<>();
    for (Token token : tokens) {
      if (tokens.size() > 1 && !showsId(token)) {
        unlikely.add(token);
      } else if (hasKey(token)) {
        return token.slot();
      }
    }
    unlikely.sort(Comparator.comparing(Token::pinState));
    for (Token token : unlikely) {
      if (tryHasKey(token)) {
        return token.slot();
      }
    }
    // An unavailable token may be the one that holds the key, so report its failure rather than any
    // other.
    throw failures.stream()
        .max(Comparator.comparing(TokenException::isTemporary))
        .orElseGet(() -> missingKey(settings, id));
  }

  static TokenException missingKey(TokenSettings settings, Bytes id) {
    return TokenException.permanent(
        settings + " has no private key with the ID " + id.toHex(),
        "use the token in which the key of this certificate was created",
        null);
  }

  private List<Token> tokensWithLabel() throws CryptokiException {
    List<Token> found = new ArrayList<>();
    List<String> otherLabels = new ArrayList<>();
    List<CryptokiException> unreadable = new ArrayList<>();
    for (long slot : library.getSlotList()) {
      try {
        Token token = library.getTokenInfo(slot);
        if (token.label().equals(settings.label())) {
          found.add(token);
        } else if (!token.label().isEmpty()) {
          otherLabels.add("'" + token.label() + "'");
        }
      } catch (CryptokiException e) {
        unreadable.add(e);
      }
    }
    if (found.isEmpty()) {
      throw missingToken(otherLabels, unreadable);
    }
    unreadable.stream()
        .filter(CryptokiException::isConnectionLost)
        .forEach(e -> failures.add(e.explain(settings)));
    return found;
  }

  /**
   * Creates the exception for a missing token. The error message suggests correcting the label only
   * if the HSM is clearly working.
   */
  private TokenException missingToken(
      List<String> otherLabels, List<CryptokiException> unreadable) {
    String reason = settings.library() + " has no token with the label '" + settings.label() + "'";
    if (!unreadable.isEmpty()) {
      CryptokiException first = unreadable.getFirst();
      return TokenException.unavailable(reason + " (" + first.getMessage() + ")", first);
    }
    return otherLabels.isEmpty()
        ? TokenException.unavailable(reason, null)
        : TokenException.permanent(
            reason, "correct the label to one of " + String.join(", ", otherLabels), null);
  }

  private boolean showsId(Token token) {
    try {
      return sessions.use(token.slot(), session -> contains(session, ObjectClass.ANY));
    } catch (CryptokiException loginRequired) {
      return false;
    }
  }

  private boolean hasKey(Token token) throws CryptokiException {
    return sessions.use(
        token.slot(),
        session -> {
          logins.login(session, token, settings);
          boolean found = contains(session, ObjectClass.PRIVATE_KEY);
          if (found) {
            sessions.keepOpen(token.slot());
          }
          return found;
        });
  }

  /**
   * Checks a token as {@link #hasKey} does, but allows for the possibility that the token belongs
   * to someone else. Failures are collected instead of thrown.
   */
  private boolean tryHasKey(Token token) {
    if (token.pinState() == PinState.FINAL_TRY_OR_LOCKED) {
      failures.add(
          TokenException.permanent(
              "%s with the serial number %s was skipped, because it is locked or one more wrong PIN would lock it"
                  .formatted(settings, token.serialNumber()),
              "if it has the key, unlock it or log in to it with the HSM's tools",
              null));
      return false;
    }
    try {
      return hasKey(token);
    } catch (CryptokiException e) {
      failures.add(e.explain(settings));
    } catch (TokenException e) {
      failures.add(e);
    }
    return false;
  }

  private boolean contains(long session, ObjectClass kind) throws CryptokiException {
    return library.findObject(session, kind, id.toArray()).isPresent();
  }
}
