// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.channel.StateInfoBudget.Charge;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.AddResult;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.msgstore.MessageRules;
import dev.hearsay.domain.msgstore.MessageStore;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the newest StateInfo of each peer in one channel (channels §5).
 *
 * <p>Entries do not expire, but an entry is removed when its author is removed. A newer entry
 * replaces an older one atomically, so the peer remains eligible throughout. Both the number of
 * entries and their total size are limited. An organization other than the local one may add an
 * entry only if the store's remaining free space is at least as large as the space that the
 * organization uses. The stores of all channels also share a {@link StateInfoBudget}. This node's
 * StateInfo is stored separately and is exempt from the limits.
 */
final class StateInfoStore {

  /**
   * A listener for the MACs that the authors of the stored StateInfos use to identify the channel.
   */
  interface MacListener {
    void added(PkiId author, Bytes mac);

    void removed(PkiId author, Bytes mac);
  }

  private final MacListener macListener;
  private final StateInfoBudget budget;
  private final StateInfoBudget.Share memory;
  private final Rejections rejections;
  private final Runnable onChange;
  private final OrgId ownOrg;
  private final int maxEntries;
  private final FairShares<OrgId> shares;
  private final MessageStore<PkiId, StateInfoEntry> others;
  private final Map<Envelope.Key, PkiId> byBytes = new LinkedHashMap<>();
  private final Map<PkiId, Long> unverifiedHeights = new HashMap<>();
  private @Nullable StateInfoEntry own;
  private long version;
  private long participation;

  StateInfoStore(
      ChannelLimits limits,
      OrgId ownOrg,
      MacListener macListener,
      StateInfoBudget budget,
      Rejections rejections,
      Runnable onChange) {
    this.onChange = onChange;
    this.budget = budget;
    this.memory = budget.newShare(this::evict);
    this.rejections = rejections;
    this.macListener = macListener;
    this.ownOrg = ownOrg;
    this.maxEntries = limits.maxStateInfos();
    this.shares = new FairShares<>(maxEntries, limits.maxStoreBytes());
    this.others =
        new MessageStore<>(
            MessageStoreSettings.withoutExpiry(maxEntries, limits.maxStoreBytes()),
            new MessageRules<>(
                StateInfoEntry::author,
                (fresh, stored) -> fresh.info().time().isAfter(stored.info().time()),
                entry -> entry.message().weight()));
  }

  /** Returns whether {@code info} is newer than the stored StateInfo of its author. */
  boolean isNew(StateInfo info) {
    return others
        .get(info.pkiId())
        .map(stored -> info.time().isAfter(stored.info().time()))
        .orElse(true);
  }

  /** Returns whether there is room for a StateInfo from {@code author}. */
  boolean hasRoomFor(PkiId author) {
    return others.size() < maxEntries || contains(author);
  }

  /**
   * Returns whether {@code org} has enough room in its share of the store for a StateInfo of {@code
   * weight} bytes from {@code author}.
   */
  boolean hasRoomFor(PkiId author, OrgId org, int weight) {
    Optional<StateInfoEntry> former = others.get(author);
    int formerWeight = former.map(older -> older.message().weight()).orElse(0);
    return org.equals(ownOrg)
        || shares.permits(org, former.isPresent() ? 0 : 1, weight - formerWeight);
  }

  /**
   * Returns whether the budget would keep a StateInfo of {@code weight} bytes from a member of
   * {@code org}. A replacement is always let in, because the stored StateInfo is outdated either
   * way.
   */
  boolean hasMemoryFor(StateInfo info, OrgId org, int weight) {
    return contains(info.pkiId()) || memory.wouldKeep(chargeOf(info, org, weight));
  }

  private static Charge chargeOf(StateInfo info, OrgId org, int weight) {
    return new Charge(info.pkiId(), org, info.properties().leftChannel(), weight);
  }

  private static Charge chargeOf(StateInfoEntry entry) {
    return chargeOf(entry.info(), entry.org(), entry.message().weight());
  }

  /** Reports that a StateInfo does not fit in the budget, which is not its sender's fault. */
  void rejectForMemory(PkiId author) {
    rejections.add(
        Rejection.CHANNEL_FULL,
        "channel peers",
        "the StateInfos exceed their share of the heap, so peer %s is not listed; increase the heap"
            .formatted(author));
  }

  /** Returns whether a StateInfo with exactly these bytes is stored. */
  boolean containsBytes(Envelope.Key bytes) {
    return byBytes.containsKey(bytes);
  }

  boolean contains(PkiId author) {
    return others.get(author).isPresent();
  }

  /** Returns another peer's StateInfo. */
  Optional<StateInfoEntry> get(PkiId author) {
    return others.get(author);
  }

  /**
   * Remembers the height in a stored peer's newer StateInfo, on which the crypto adapter has
   * failed. Until the entry is replaced, that height is a reason to ask the peer for blocks instead
   * of skipping them.
   */
  void keepUnverifiedHeight(StateInfo info) {
    if (contains(info.pkiId()) && isNew(info)) {
      unverifiedHeights.put(info.pkiId(), info.properties().ledgerHeight());
    }
  }

  /** Returns the height of a peer's stored StateInfo, or 0 if there is none. */
  long verifiedHeightOf(PkiId author) {
    return get(author).map(entry -> entry.properties().ledgerHeight()).orElse(0L);
  }

  /** Returns the highest height that a peer may have, including an unverified one. */
  long claimedHeightOf(PkiId author) {
    return BlockNumbers.higher(
        verifiedHeightOf(author), unverifiedHeights.getOrDefault(author, 0L));
  }

  ResourceUsage usage() {
    return new ResourceUsage("state infos", others.size(), maxEntries);
  }

  /** Adds another peer's StateInfo. */
  AddResult add(StateInfoEntry entry, Now now) {
    Optional<StateInfoEntry> former = others.get(entry.author());
    AddResult outcome = others.add(entry, now);
    if (outcome.isStored()) {
      shares.add(entry.org(), entry.message().weight());
      former.ifPresentOrElse(
          this::releaseEntry, () -> macListener.added(entry.author(), entry.mac()));
      byBytes.put(entry.envelope().key(), entry.author());
      changed();
      participation += former.filter(entry::participatesLike).isPresent() ? 0 : 1;
      memory.charge(chargeOf(entry));
      budget.enforce();
    }
    return outcome;
  }

  private void evict(PkiId author) {
    remove(author);
    rejectForMemory(author);
  }

  /** Replaces this node's StateInfo. */
  void putOwn(StateInfoEntry entry) {
    if (own != null) {
      byBytes.remove(own.envelope().key());
    }
    own = entry;
    byBytes.put(entry.envelope().key(), entry.author());
    changed();
  }

  /** Removes another peer's StateInfo. */
  void remove(PkiId author) {
    Optional<StateInfoEntry> removed = others.remove(author);
    removed.ifPresent(entry -> {
      releaseEntry(entry);
      macListener.removed(entry.author(), entry.mac());
      changed();
      participation++;
    });
  }

  private void changed() {
    version++;
    onChange.run();
  }

  private void releaseEntry(StateInfoEntry entry) {
    unverifiedHeights.remove(entry.author());
    byBytes.remove(entry.envelope().key());
    shares.remove(entry.org(), entry.message().weight());
    memory.release(chargeOf(entry));
  }

  /** Removes other peers' StateInfos that match the filter. */
  void removeIf(Predicate<StateInfoEntry> filter) {
    others.live().stream().filter(filter).toList().forEach(entry -> remove(entry.author()));
  }

  /** Returns the other peers' StateInfos, oldest first. */
  List<StateInfoEntry> ofOthers() {
    return others.live();
  }

  /** Returns this node's StateInfo followed by all others, newest first. */
  List<StateInfoEntry> newestFirst() {
    List<StateInfoEntry> all = new ArrayList<>(others.size() + 1);
    if (own != null) {
      all.add(own);
    }
    all.addAll(others.live().reversed());
    return all;
  }

  /** Returns a version number that changes whenever the contents change. */
  long version() {
    return version;
  }

  /**
   * Returns a version number that changes when a peer joins or leaves the channel or the prefix
   * tree, but not when only the peer's height changes.
   */
  long participation() {
    return participation;
  }
}
