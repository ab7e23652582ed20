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
 * The last verified message and the last verified secret of each author, so that no signature is
 * checked twice.
 *
 * <p>An author signs its secret once and repeats it with every heartbeat, and other organizations
 * remove it when they relay. So a secret is often verified already when its heartbeat is new, and a
 * heartbeat when its secret arrives.
 *
 * <p>Owned by the node loop. Bounded in authors: the one that was added first is removed first. An
 * author whose identity is no longer trusted must be removed at once.
 */
final class VerificationCache {

  private final Map<PkiId, Entry> entries;

  /** Mutable, so that a later message does not change the order of the authors. */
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

  /** An empty cache. */
  VerificationCache(int maxAuthors) {
    Require.positive("maxAuthors", maxAuthors);
    this.entries = BoundedCollections.map(maxAuthors);
  }

  /** Keeps a verified message; without a secret in it, the last verified one stays. */
  void put(VerifiedMessage message) {
    // Compact copies: the original bytes may be part of a much larger message.
    ValidatedIdentity author = message.author().compact();
    Envelope envelope = message.envelope().compact();
    Entry entry = entries.computeIfAbsent(author.pkiId(), ignored -> new Entry(author, envelope));
    entry.author = author;
    entry.last = envelope;
    if (envelope.secret().isPresent()) {
      entry.signedSecret = envelope.secret().get();
      entry.secret = message.secret().orElse(null);
    }
  }

  /** Whether {@code secret} is the last verified one of {@code author}. */
  boolean hasVerified(PkiId author, SecretEnvelope secret) {
    Entry entry = entries.get(author);
    return entry != null && entry.hasVerified(secret);
  }

  /**
   * Returns a message as verified if its signed bytes are the last verified ones of {@code author},
   * and so is its secret, if it has one.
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
        .map(ignored -> new VerifiedMessage(message, entry.author, entry.secret));
  }

  /** Removes an author. */
  void remove(PkiId author) {
    entries.remove(author);
  }

  /** The number of authors. */
  int size() {
    return entries.size();
  }
}
