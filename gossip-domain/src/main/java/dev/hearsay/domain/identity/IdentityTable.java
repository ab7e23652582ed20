// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table of identities and their last-use times, with an index by expiry.
 *
 * <p>An identity is used for nearly every message, but the table is rarely searched by time of last
 * use. The table therefore records each use without keeping the entries sorted by that time.
 */
final class IdentityTable {

  /**
   * An identity, together with the time (on the monotonic clock) and the sequence number of its
   * last use.
   */
  private static final class Entry {
    private final ValidatedIdentity identity;
    private long usedNanos;
    private long use;

    Entry(ValidatedIdentity identity) {
      this.identity = identity;
    }

    void used(long nowNanos, long number) {
      usedNanos = nowNanos;
      use = number;
    }

    PkiId peer() {
      return identity.pkiId();
    }
  }

  /** The expiry of a certificate. */
  private record Expiry(Instant at, PkiId peer) implements Comparable<Expiry> {
    @Override
    public int compareTo(Expiry other) {
      int byTime = at.compareTo(other.at);
      return byTime != 0 ? byTime : peer.compareTo(other.peer);
    }
  }

  private static final Comparator<Entry> BY_LAST_USE = Comparator.comparingLong(entry -> entry.use);

  private final PkiId self;
  private final Map<PkiId, Entry> entries = new LinkedHashMap<>();
  private final TreeSet<Expiry> expiries = new TreeSet<>();
  private long uses;
  private long otherBytes;
  private @Nullable List<ValidatedIdentity> listed;

  IdentityTable(ValidatedIdentity own) {
    self = own.pkiId();
    put(own, 0);
  }

  boolean contains(PkiId peer) {
    return entries.containsKey(peer);
  }

  void put(ValidatedIdentity identity, long nowNanos) {
    put(identity, nowNanos, ++uses);
  }

  private void put(ValidatedIdentity identity, long usedNanos, long use) {
    listed = null;
    Entry entry = new Entry(identity);
    entry.used(usedNanos, use);
    entries.put(identity.pkiId(), entry);
    expiries.add(new Expiry(identity.expiresAt(), identity.pkiId()));
    otherBytes += weight(identity);
  }

  /** Replaces an identity with the result of its revalidation. */
  void replace(ValidatedIdentity identity) {
    Entry old = entries.get(identity.pkiId());
    if (old != null) {
      forget(old.identity);
      put(identity, old.usedNanos, old.use);
    }
  }

  /**
   * Returns a peer's identity and marks it as used, or returns null if the identity is not stored.
   */
  @Nullable ValidatedIdentity use(PkiId peer, long nowNanos) {
    Entry entry = entries.get(peer);
    if (entry == null) {
      return null;
    }
    entry.used(nowNanos, ++uses);
    return entry.identity;
  }

  Optional<ValidatedIdentity> peek(PkiId peer) {
    return Optional.ofNullable(entries.get(peer)).map(entry -> entry.identity);
  }

  boolean remove(PkiId peer) {
    Entry entry = entries.remove(peer);
    if (entry == null) {
      return false;
    }
    listed = null;
    forget(entry.identity);
    return true;
  }

  /**
   * Returns all identities in PKI-ID order. The list is cached until an identity is added, replaced
   * or removed.
   */
  List<ValidatedIdentity> all() {
    if (listed == null) {
      listed =
          entries.values().stream()
              .map(entry -> entry.identity)
              .sorted(Comparator.comparing(ValidatedIdentity::pkiId))
              .toList();
    }
    return listed;
  }

  int others() {
    return contains(self) ? entries.size() - 1 : entries.size();
  }

  long otherBytes() {
    return otherBytes;
  }

  Optional<PkiId> leastRecentlyUsed() {
    return otherEntries().min(BY_LAST_USE).map(Entry::peer);
  }

  /**
   * Returns the peers, other than this node, whose identities were last used before {@code nanos}.
   */
  List<PkiId> unusedSince(long nanos) {
    return otherEntries()
        .filter(entry -> entry.usedNanos - nanos < 0)
        .sorted(BY_LAST_USE)
        .map(Entry::peer)
        .toList();
  }

  private Stream<Entry> otherEntries() {
    return entries.values().stream().filter(entry -> !entry.peer().equals(self));
  }

  /** Returns the peers whose certificates have expired, in order of expiry. */
  List<PkiId> expiredAt(Instant wall) {
    return expiries.stream().takeWhile(end -> wall.isAfter(end.at())).map(Expiry::peer).toList();
  }

  /** Returns when the next certificate expires, or {@link Instant#MAX} if none will. */
  Instant nextExpiry() {
    return expiries.isEmpty() ? Instant.MAX : expiries.first().at();
  }

  private void forget(ValidatedIdentity identity) {
    expiries.remove(new Expiry(identity.expiresAt(), identity.pkiId()));
    otherBytes -= weight(identity);
  }

  private int weight(ValidatedIdentity identity) {
    return identity.pkiId().equals(self) ? 0 : identity.identity().serialized().length();
  }
}
