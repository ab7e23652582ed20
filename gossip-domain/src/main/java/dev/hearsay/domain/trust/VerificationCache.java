// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cache that avoids checking the same signature twice. It holds each author's last verified
 * message and last verified secret.
 *
 * <p>An author signs its secret once and attaches it to every heartbeat, so a new heartbeat often
 * carries a secret that has already been verified. Conversely, the secret may be new while the
 * heartbeat is not. The secret is stripped from a heartbeat that passes through another
 * organization, so a copy with the secret often arrives after the heartbeat itself has been
 * verified.
 *
 * <p>Confined to the node loop. The number of authors is bounded, and they are evicted in insertion
 * order. An author whose identity is no longer trusted must be removed immediately.
 */
final class VerificationCache {

  private final Map<PkiId, Entry> entries;

  /**
   * An author's cache entry. It is updated in place, so that caching a later message does not
   * change the eviction order.
   */
  private static final class Entry {
    private ValidatedIdentity author;
    private Envelope last;
    private @Nullable SecretEnvelope signedSecret;
    private @Nullable Secret secret;

    Entry(ValidatedIdentity author, Envelope last) {
      this.author = author;
      this.last = last;
    }

    boolean hasVerified(SecretEnvelope other) {
      return other.equals(signedSecret);
    }
  }

  VerificationCache(int maxAuthors) {
    Require.positive("maxAuthors", maxAuthors);
    this.entries = BoundedCollections.map(maxAuthors);
  }

  /** Caches a verified message. If the message has no secret, the last verified secret is kept. */
  void put(VerifiedMessage message) {
    // Make compact copies, because the original bytes may be part of a much larger message.
    ValidatedIdentity author = message.author().compact();
    Envelope envelope = message.envelope().compact();
    Entry entry = entries.computeIfAbsent(author.pkiId(), _ -> new Entry(author, envelope));
    entry.author = author;
    entry.last = envelope;
    if (envelope.secret().isPresent()) {
      entry.signedSecret = envelope.secret().get();
      entry.secret = message.secret().orElse(null);
    }
  }

  /** Returns whether {@code secret} is the last verified secret from {@code author}. */
  boolean hasVerified(PkiId author, SecretEnvelope secret) {
    Entry entry = entries.get(author);
    return entry != null && entry.hasVerified(secret);
  }

  /**
   * Returns the message as verified if its signed bytes match the last verified message from {@code
   * author}, and its secret, if any, matches the last verified secret.
   */
  Optional<VerifiedMessage> get(PkiId author, SignedMessage message) {
    Entry entry = entries.get(author);
    if (entry == null || !entry.last.isCopyOf(message.envelope())) {
      return Optional.empty();
    }
    Optional<SecretEnvelope> secret = message.envelope().secret();
    if (secret.isEmpty()) {
      return Optional.of(new VerifiedMessage(message, entry.author, null));
    }
    return secret
        .filter(entry::hasVerified)
        .map(_ -> new VerifiedMessage(message, entry.author, entry.secret));
  }

  void remove(PkiId author) {
    entries.remove(author);
  }

  /** Returns the number of cached authors. */
  int size() {
    return entries.size();
  }
}
