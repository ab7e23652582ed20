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
 * The known members, alive and dead, and the last messages of forgotten ones. The node itself is
 * not in it.
 *
 * <p>Owned by {@link MemberLifecycle}, which decides about every change; the others only read.
 * Members are listed in the order of their PKI-IDs. Members per organization and forgotten members
 * are limited in number by {@link DiscoveryLimits}, and their alive messages by {@link #MAX_BYTES}.
 */
final class MembershipTable {

  /** The most bytes of alive messages of one organization, and of all forgotten members. */
  static final long MAX_BYTES = 64 << 20;

  /** What is kept of a removed member. */
  private record Forgotten(PeerTime time, Envelope envelope, long heardNanos) {}

  private final Map<PkiId, MemberEntry> alive = new HashMap<>();
  private final TreeMap<PkiId, MemberEntry> dead = new TreeMap<>();
  private final Map<OrgId, Integer> sizes = new TreeMap<>();
  private final Map<OrgId, Long> bytes = new TreeMap<>();
  private final int maxForgotten;

  /** The oldest first. */
  private final Map<PkiId, Forgotten> forgotten = new LinkedHashMap<>();

  private long forgottenBytes;

  /** Members at these endpoints are never forgotten, however long they are dead. */
  private final Set<Endpoint> seedEndpoints = new HashSet<>();

  /** The order of the living members. */
  private final Roster roster = new Roster();

  private @Nullable List<NetworkMember> aliveMembers;
  private @Nullable List<NetworkMember> deadMembers;
  private long version;
  private long rosterVersion;

  MembershipTable(int maxForgotten) {
    this.maxForgotten = maxForgotten;
  }

  // ---- queries ----

  /** A member, alive or dead. */
  Optional<MemberEntry> find(PkiId member) {
    MemberEntry entry = alive.get(member);
    return Optional.ofNullable(entry == null ? dead.get(member) : entry);
  }

  boolean isAlive(PkiId member) {
    return alive.containsKey(member);
  }

  /** Whether no member is alive. */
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

  /** The living members without an alive message for longer than {@code age}. */
  List<MemberEntry> silentFor(Duration age, Now now) {
    return alive.values().stream()
        .filter(entry -> now.since(entry.heardNanos()).compareTo(age) > 0)
        .sorted(Comparator.comparing(MemberEntry::pkiId))
        .toList();
  }

  /** The living members as other packages see them; the same list until something changes. */
  List<NetworkMember> aliveMembers() {
    if (aliveMembers == null) {
      aliveMembers = alive().stream().map(MemberEntry::member).toList();
    }
    return aliveMembers;
  }

  /**
   * The living members as they were when their last change became part of {@link #rosterVersion};
   * the same list until that grows.
   */
  List<NetworkMember> roster() {
    return roster.members();
  }

  /** The dead members as other packages see them; the same list until something changes. */
  List<NetworkMember> deadMembers() {
    if (deadMembers == null) {
      deadMembers = dead.values().stream().map(MemberEntry::member).toList();
    }
    return deadMembers;
  }

  /** The number of members of {@code org}, alive and dead. */
  int size(OrgId org) {
    return sizes.getOrDefault(org, 0);
  }

  /** Whether the update's organization has room for it, in place of its author's last message. */
  boolean hasBytesFor(MemberEntry.Update update) {
    int replaced = find(update.author()).map(known -> known.envelope().weight()).orElse(0);
    return bytes.getOrDefault(update.org(), 0L) - replaced + update.envelope().weight()
        <= MAX_BYTES;
  }

  /** The number of members of the largest organization. */
  int largestSize() {
    return sizes.values().stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /** The number of dead members that were never alive here. */
  int reported() {
    return (int) dead.values().stream().filter(MemberEntry::reported).count();
  }

  /** Grows with every change that others can see. */
  long version() {
    return version;
  }

  /**
   * Grows whenever a member comes, dies, returns or goes, and when it can be reached in another
   * way; not with each heartbeat.
   */
  long rosterVersion() {
    return rosterVersion;
  }

  /** The dead member of {@code org} that has been silent for longest, among those that match. */
  Optional<MemberEntry> longestDead(OrgId org, Predicate<MemberEntry> filter) {
    return dead.values().stream()
        .filter(entry -> entry.org().equals(org))
        .filter(filter)
        .min(Comparator.comparingLong(MemberEntry::heardNanos));
  }

  // ---- changes ----

  /** Adds an unknown member to the living. */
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

  /** Applies a newer alive message of a known member, which is alive afterwards. */
  MemberEntry update(MemberEntry known, MemberEntry.Update newer, long nowNanos) {
    MemberEntry updated = known.updatedBy(newer, nowNanos);
    boolean wasDead = dead.remove(known.pkiId()) != null;
    replace(alive, known, updated);
    if (wasDead) {
      rosterChanged(updated);
    }
    return updated;
  }

  /** Adds the secret of a copy of a member's newest alive message. */
  void complete(MemberEntry known, MemberEntry.Update copy) {
    replace(isAlive(known.pkiId()) ? alive : dead, known, known.completedBy(copy));
  }

  private void replace(Map<PkiId, MemberEntry> members, MemberEntry known, MemberEntry next) {
    members.put(next.pkiId(), next);
    addBytes(known.org(), next.envelope().weight() - known.envelope().weight());
    if (isReachedDifferently(known, next)) {
      rosterChanged(next);
    } else {
      changed();
    }
  }

  private void addBytes(OrgId org, long change) {
    bytes.merge(org, change, (sum, added) -> sum + added == 0 ? null : sum + added);
  }

  private static boolean isReachedDifferently(MemberEntry known, MemberEntry next) {
    return known.time().incarnation() != next.time().incarnation()
        || !known.member().externalEndpoint().equals(next.member().externalEndpoint())
        || !known.member().internalEndpoint().equals(next.member().internalEndpoint());
  }

  /** Notes that a member's newest alive message was passed on. Nobody else sees a difference. */
  void markRelayed(MemberEntry known) {
    (isAlive(known.pkiId()) ? alive : dead).put(known.pkiId(), known.afterRelay());
  }

  void markDead(MemberEntry entry) {
    alive.remove(entry.pkiId());
    dead.put(entry.pkiId(), entry);
    rosterChanged(entry);
  }

  /**
   * Removes a member. Its last alive message stays, so that an older one cannot bring it back;
   * beyond the limit the oldest such message goes.
   */
  void forget(MemberEntry entry) {
    alive.remove(entry.pkiId());
    dead.remove(entry.pkiId());
    sizes.compute(entry.org(), (org, size) -> size == null || size == 1 ? null : size - 1);
    addBytes(entry.org(), -entry.envelope().weight());
    dropForgotten(entry.pkiId());
    forgotten.put(entry.pkiId(), new Forgotten(entry.time(), entry.envelope(), entry.heardNanos()));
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

  // ---- forgotten members ----

  /** Whether {@code time} is not newer than the last timestamp of a forgotten member. */
  boolean isOutdatedForForgotten(PkiId author, PeerTime time) {
    Forgotten last = forgotten.get(author);
    return last != null && !time.isAfter(last.time());
  }

  /** The last alive message of a forgotten member. */
  Optional<Envelope> lastOfForgotten(PkiId member) {
    return Optional.ofNullable(forgotten.get(member)).map(Forgotten::envelope);
  }

  /** Drops the messages of members that have been silent for longer than {@code age}. */
  void dropForgotten(Duration age, Now now) {
    forgotten.values().removeIf(last -> now.since(last.heardNanos()).compareTo(age) > 0);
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

  // ---- seeds ----

  /** Keeps members at this endpoint. The set grows with the configuration only. */
  void addSeedEndpoint(Endpoint endpoint) {
    seedEndpoints.add(endpoint);
  }

  boolean isAtSeedEndpoint(MemberEntry entry) {
    return seedEndpoints.contains(entry.member().externalEndpoint())
        || seedEndpoints.contains(entry.member().internalEndpoint());
  }
}
