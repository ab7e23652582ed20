// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The table of known members, both alive and dead (discovery §1). It also holds the last heartbeats
 * of forgotten members. It does not include the local node.
 *
 * <p>Owned by {@link MemberLifecycle}, which makes every change; other classes only read the table.
 * Members are listed in PKI-ID order. {@link DiscoveryLimits} bounds the number of members per
 * organization and the number of forgotten members. {@link #MAX_BYTES} bounds the total size of the
 * stored heartbeats.
 */
final class MembershipTable {

  /**
   * The maximum total size of one organization's heartbeats. The same limit applies to the
   * heartbeats of all forgotten members combined.
   */
  static final long MAX_BYTES = 64 << 20;

  /** The tombstone of a removed member. */
  private static final class Forgotten {
    final MemberEntry member;

    /** When the member was last heard from or, if later, reported as dead. */
    long mentionedNanos;

    /**
     * Whether only reports are still rejected, so that the member can return with an older
     * timestamp after its clock was set back.
     */
    boolean isExpired;

    Forgotten(MemberEntry member) {
      this.member = member;
      this.mentionedNanos = member.heardNanos();
    }

    Envelope envelope() {
      return member.envelope();
    }
  }

  private final Map<PkiId, MemberEntry> alive = new HashMap<>();
  private final TreeMap<PkiId, MemberEntry> dead = new TreeMap<>();
  private final Map<OrgId, Integer> sizes = new TreeMap<>();
  private final Map<OrgId, Long> bytes = new TreeMap<>();
  private final int maxForgotten;

  /** The tombstones, oldest first. */
  private final Map<PkiId, Forgotten> forgotten = new LinkedHashMap<>();

  private long forgottenBytes;

  /**
   * The seed endpoints. Members at these endpoints never expire, no matter how long they have been
   * dead.
   */
  private final Set<Endpoint> seedEndpoints = new HashSet<>();

  /** The live members, in sorted order. */
  private final Roster roster = new Roster();

  private @Nullable List<NetworkMember> aliveMembers;
  private @Nullable List<NetworkMember> deadMembers;
  private long version;
  private long rosterVersion;

  MembershipTable(int maxForgotten) {
    this.maxForgotten = maxForgotten;
  }

  // ---- Queries ----

  /** Looks up a member, whether it is alive or dead. */
  Optional<MemberEntry> find(PkiId member) {
    MemberEntry entry = alive.get(member);
    return Optional.ofNullable(entry == null ? dead.get(member) : entry);
  }

  /** Returns the timestamp of a member's newest heartbeat, even if the member was forgotten. */
  Optional<PeerTime> newestTime(PkiId member) {
    return find(member)
        .or(() -> Optional.ofNullable(forgotten.get(member)).map(last -> last.member))
        .map(MemberEntry::time);
  }

  boolean isAlive(PkiId member) {
    return alive.containsKey(member);
  }

  /** Returns whether there are no live members. */
  boolean isAlone() {
    return alive.isEmpty();
  }

  List<MemberEntry> alive() {
    List<MemberEntry> entries = new ArrayList<>(alive.size());
    for (NetworkMember member : roster.members()) {
      find(member.pkiId()).ifPresent(entries::add);
    }
    return entries;
  }

  Collection<MemberEntry> dead() {
    return Collections.unmodifiableCollection(dead.values());
  }

  /** Returns the live members that have been silent for longer than {@code age}. */
  List<MemberEntry> silentFor(Duration age, Now now) {
    return alive.values().stream()
        .filter(entry -> now.since(entry.heardNanos()).compareTo(age) > 0)
        .sorted(Comparator.comparing(MemberEntry::pkiId))
        .toList();
  }

  /**
   * Returns the live members as other packages see them. The list is cached until something
   * changes.
   */
  List<NetworkMember> aliveMembers() {
    if (aliveMembers == null) {
      aliveMembers = alive().stream().map(MemberEntry::member).toList();
    }
    return aliveMembers;
  }

  /**
   * Returns the live members. An entry is refreshed only by a change that increments {@link
   * #rosterVersion}, so the entry might not reflect the member's newest heartbeat. The same list is
   * returned until the roster version increases.
   */
  List<NetworkMember> roster() {
    return roster.members();
  }

  /**
   * Returns the dead members as other packages see them. The list is cached until something
   * changes.
   */
  List<NetworkMember> deadMembers() {
    if (deadMembers == null) {
      deadMembers = dead.values().stream().map(MemberEntry::member).toList();
    }
    return deadMembers;
  }

  /** Returns the number of live and dead members in {@code org}. */
  int size(OrgId org) {
    return sizes.getOrDefault(org, 0);
  }

  /**
   * Returns whether the author's organization would stay within its byte limit if the update
   * replaced the author's previous heartbeat.
   */
  boolean hasRoomFor(MemberEntry.Update update) {
    int replaced = find(update.author()).map(known -> known.envelope().weight()).orElse(0);
    return bytes.getOrDefault(update.org(), 0L) - replaced + update.envelope().weight()
        <= MAX_BYTES;
  }

  /** Returns the number of members in the largest organization. */
  int largestSize() {
    return sizes.values().stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /** Returns the number of dead members that this node has never seen alive. */
  int reported() {
    return (int) dead.values().stream().filter(MemberEntry::reported).count();
  }

  /** Returns a counter that increases with every externally visible change. */
  long version() {
    return version;
  }

  /**
   * Returns a counter that increases when a member is added, declared dead, revived or removed, or
   * when a member's endpoints or incarnation change. An ordinary heartbeat does not increase the
   * counter.
   */
  long rosterVersion() {
    return rosterVersion;
  }

  /**
   * Returns the dead member of {@code org} that matches the filter and has been silent the longest.
   */
  Optional<MemberEntry> longestDead(OrgId org, Predicate<MemberEntry> filter) {
    return dead.values().stream()
        .filter(entry -> entry.org().equals(org))
        .filter(filter)
        .min(Comparator.comparingLong(MemberEntry::heardNanos));
  }

  // ---- Updates ----

  /** Adds a previously unknown member as alive. */
  MemberEntry addAlive(MemberEntry.Update update, long nowNanos) {
    return add(alive, MemberEntry.of(update, nowNanos, false));
  }

  /** Adds an unknown member that a peer reported as dead. */
  MemberEntry addReportedDead(MemberEntry.Update update, long nowNanos) {
    return add(dead, MemberEntry.of(update, nowNanos, true));
  }

  private MemberEntry add(Map<PkiId, MemberEntry> members, MemberEntry entry) {
    dropForgotten(entry.pkiId());
    members.put(entry.pkiId(), entry);
    addBytes(entry.org(), entry.envelope().weight());
    sizes.merge(entry.org(), 1, Integer::sum);
    rosterChanged(entry);
    return entry;
  }

  /** Applies a newer heartbeat from a known member and marks the member as alive. */
  MemberEntry update(
      MemberEntry known, MemberEntry.Update newer, long earliestNanos, long nowNanos) {
    MemberEntry updated = known.updatedBy(newer, earliestNanos, nowNanos);
    boolean wasDead = dead.remove(known.pkiId()) != null;
    replace(alive, known, updated);
    if (wasDead) {
      rosterChanged(updated);
    }
    return updated;
  }

  /**
   * Fills in a member's missing secret, which is taken from another copy of the member's newest
   * heartbeat.
   */
  void complete(MemberEntry known, MemberEntry.Update copy) {
    replace(isAlive(known.pkiId()) ? alive : dead, known, known.withSecretFrom(copy));
  }

  private void replace(Map<PkiId, MemberEntry> members, MemberEntry known, MemberEntry next) {
    members.put(next.pkiId(), next);
    addBytes(known.org(), next.envelope().weight() - known.envelope().weight());
    if (hasNewEndpointOrIncarnation(known, next)) {
      rosterChanged(next);
    } else {
      changed();
    }
  }

  private void addBytes(OrgId org, long change) {
    bytes.merge(org, change, (sum, added) -> sum + added == 0 ? null : sum + added);
  }

  private static boolean hasNewEndpointOrIncarnation(MemberEntry known, MemberEntry next) {
    return known.time().incarnation() != next.time().incarnation()
        || !known.member().externalEndpoint().equals(next.member().externalEndpoint())
        || !known.member().internalEndpoint().equals(next.member().internalEndpoint());
  }

  /**
   * Records that a member's newest heartbeat has been forwarded. This change is not externally
   * visible.
   */
  void markRelayed(MemberEntry known) {
    (isAlive(known.pkiId()) ? alive : dead).put(known.pkiId(), known.afterRelay());
  }

  /** Records a sign of life from a live member. This change is not externally visible. */
  void markHeard(PkiId member, long nanos) {
    alive.computeIfPresent(
        member, (id, known) -> nanos - known.heardNanos() > 0 ? known.heardAt(nanos) : known);
  }

  void markDead(MemberEntry entry) {
    alive.remove(entry.pkiId());
    dead.put(entry.pkiId(), entry);
    rosterChanged(entry);
  }

  /**
   * Removes a member. Its last heartbeat is kept as a tombstone, so that an older heartbeat cannot
   * bring the member back. If the tombstones exceed their limit, the oldest is dropped.
   */
  void forget(MemberEntry entry) {
    alive.remove(entry.pkiId());
    dead.remove(entry.pkiId());
    sizes.compute(entry.org(), (org, size) -> size == null || size == 1 ? null : size - 1);
    addBytes(entry.org(), -entry.envelope().weight());
    dropForgotten(entry.pkiId());
    forgotten.put(entry.pkiId(), new Forgotten(entry));
    forgottenBytes += entry.envelope().weight();
    while (forgotten.size() > maxForgotten || forgottenBytes > MAX_BYTES) {
      dropForgotten(forgotten.keySet().iterator().next());
    }
    rosterChanged(entry);
  }

  private void rosterChanged(MemberEntry entry) {
    if (isAlive(entry.pkiId())) {
      roster.put(entry.member());
    } else {
      roster.remove(entry.member());
    }
    rosterVersion++;
    changed();
  }

  private void changed() {
    version++;
    aliveMembers = null;
    deadMembers = null;
  }

  // ---- Forgotten members ----

  /**
   * Returns whether {@code author} is a forgotten member whose last timestamp is at least as new as
   * {@code time}.
   */
  boolean isStaleForTombstone(PkiId author, PeerTime time) {
    Forgotten last = forgotten.get(author);
    return last != null && !last.isExpired && !time.isAfter(last.member.time());
  }

  /** Extends the tombstone that covers a reported heartbeat, and returns whether there is one. */
  boolean extendTombstone(PkiId author, PeerTime time, long nowNanos) {
    Forgotten last = forgotten.get(author);
    if (last == null || time.isAfter(last.member.time())) {
      return false;
    }
    last.mentionedNanos = nowNanos;
    return true;
  }

  /** Returns the last heartbeat of a forgotten member. */
  Optional<Envelope> tombstoneHeartbeat(PkiId member) {
    return Optional.ofNullable(forgotten.get(member)).map(Forgotten::envelope);
  }

  /**
   * Expires the tombstones of members that have been silent for longer than {@code age}, and drops
   * them once no peer has reported the member for that long.
   */
  void dropForgotten(Duration age, Now now) {
    forgotten.values().removeIf(last -> now.since(last.mentionedNanos).compareTo(age) > 0);
    for (Forgotten last : forgotten.values()) {
      last.isExpired = now.since(last.member.heardNanos()).compareTo(age) > 0;
    }
    forgottenBytes = forgotten.values().stream().mapToLong(last -> last.envelope().weight()).sum();
  }

  private void dropForgotten(PkiId member) {
    Forgotten last = forgotten.remove(member);
    if (last != null) {
      forgottenBytes -= last.envelope().weight();
    }
  }

  int forgottenSize() {
    return forgotten.size();
  }

  // ---- Seeds ----

  /**
   * Exempts the members at this endpoint from expiry. Call this only for endpoints that come from
   * the node's settings or a channel's configuration.
   */
  void addSeedEndpoint(Endpoint endpoint) {
    seedEndpoints.add(endpoint);
  }

  /** Lets the members at this endpoint expire again. */
  void removeSeedEndpoint(Endpoint endpoint) {
    seedEndpoints.remove(endpoint);
  }

  boolean isAtSeedEndpoint(MemberEntry entry) {
    return seedEndpoints.contains(entry.member().externalEndpoint())
        || seedEndpoints.contains(entry.member().internalEndpoint());
  }
}
