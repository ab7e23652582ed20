// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.msgstore.MessageRules;
import dev.hearsay.domain.msgstore.MessageStore;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.time.Now;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The signed identity messages that this node offers (identities §9.4). The first valid message
 * from each peer is kept.
 *
 * <p>This class also temporarily remembers which identities had already expired when they arrived,
 * so that they are not fetched and verified again in every round.
 */
final class IdentityMessages {

  private static final int MAX_EXPIRED = 1_000;

  private static final MessageRules<PkiId, Item> FIRST_WINS =
      new MessageRules<>(
          item -> item.identity().pkiId(),
          (fresh, stored) -> false,
          item -> item.envelope().weight());
  private static final MessageRules<PkiId, PkiId> NEWEST_WINS =
      new MessageRules<>(peer -> peer, (fresh, stored) -> true, peer -> peer.value().length());

  /**
   * An identity message and the verified identity that it contains. The message is copied out of
   * the larger buffer in which it arrived.
   */
  record Item(Envelope envelope, ValidatedIdentity identity) {
    Item {
      envelope = envelope.compact();
    }
  }

  private final MessageStore<PkiId, Item> items;
  private final MessageStore<PkiId, PkiId> expired;
  private final Set<Envelope.Key> keys = new HashSet<>();
  private long version;

  IdentityMessages(CertStoreSettings settings) {
    items =
        new MessageStore<>(
            MessageStoreSettings.withoutExpiry(settings.maxItems() + 1, settings.maxTotalBytes()),
            FIRST_WINS);
    expired =
        new MessageStore<>(
            new MessageStoreSettings(MAX_EXPIRED, Long.MAX_VALUE, settings.expiredRetention()),
            NEWEST_WINS);
  }

  boolean contains(PkiId peer) {
    return items.get(peer).isPresent();
  }

  boolean containsBytes(Envelope envelope) {
    return keys.contains(envelope.key());
  }

  /** Adds a message, and returns false if there is no room for it. */
  boolean keep(Item item, Now now) {
    boolean stored = items.add(item, now).isStored();
    if (stored) {
      keys.add(item.envelope().key());
      version++;
    }
    return stored;
  }

  void remove(PkiId peer) {
    items
        .remove(peer)
        .ifPresent(item -> {
          keys.remove(item.envelope().key());
          version++;
        });
  }

  Optional<Item> get(PkiId peer) {
    return items.get(peer);
  }

  /** Returns the identities in arrival order. */
  List<ValidatedIdentity> identities() {
    return items.live().stream().map(Item::identity).toList();
  }

  /** Returns a counter that changes whenever the stored messages change. */
  long version() {
    return version;
  }

  /** Remembers an expired identity, evicting the oldest entries if necessary. */
  void markExpired(PkiId peer, Now now) {
    expired.expire(now);
    expired.add(peer, now);
  }

  boolean isKnownExpired(PkiId peer, Now now) {
    if (expired.get(peer).isEmpty()) {
      return false;
    }
    expired.expire(now);
    return expired.get(peer).isPresent();
  }
}
