// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.AliveCause;
import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.event.GossipEvent.ForgetCause;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The component that decides when a member is alive, dead or forgotten (removed from the table)
 * (discovery §1). It owns the {@link MembershipTable}.
 *
 * <pre>
 *              heartbeat             newer heartbeat
 *   UNKNOWN ───────────────→ ALIVE ←─────────────────┐
 *    ↑   │                    │  ↑                   │
 *    │   │          silent or │  │ newer             │
 *    │   │        unreachable │  │ heartbeat         │
 *    │   │  reported dead     ↓  │    expired        │
 *    │   └──────────────────→ DEAD ─────────────→ FORGOTTEN
 *    │                             or displaced      │
 *    └───────────────────────────────────────────────┘
 *                    tombstone dropped
 * </pre>
 *
 * <p>The diagram omits rare transitions. A live or dead member is forgotten immediately if its
 * identity is removed, and a report with a newer heartbeat brings a forgotten member back as dead.
 *
 * <p>A member is alive from its first verified heartbeat until it becomes unreachable or has been
 * silent for longer than {@code aliveExpirationTimeout}. A dead member is revived only when it
 * sends a newer heartbeat, subject to {@link LateHeartbeats}. A member is forgotten after it has
 * been silent for {@code msgExpirationFactor} times that timeout.
 *
 * <p>A report of a dead member does not say how long the member has been silent. A node therefore
 * reports only members that it has seen alive, and only in the first half of the retention period.
 * The receiver keeps them for the other half.
 *
 * <p>A forgotten member's last timestamp is kept until the member has been silent for twice the
 * retention period, so that an old heartbeat cannot bring the member back. Reports that the member
 * is dead are ignored for as long as peers repeat them.
 */
final class MemberLifecycle {

  /** The freshness of a heartbeat, compared with what is known about its author. */
  enum Freshness {
    /** The heartbeat is newer than the stored one, or its author is unknown. */
    NEW,
    /** The heartbeat is a copy of the stored one. */
    KNOWN,
    /**
     * The heartbeat is a copy of the stored one, and includes the secret that the stored copy is
     * missing.
     */
    ADDS_SECRET,
    /**
     * The heartbeat is older than the stored one, or has the same timestamp but different content.
     */
    STALE
  }

  /** The effect of applying a verified heartbeat. */
  enum Outcome {
    BECAME_ALIVE,
    UPDATED,
    UNCHANGED,
    /** The author is unreachable, and may have signed the heartbeat before it exited. */
    POSSIBLY_LATE,
    /** The same, but this heartbeat or a newer one has been ignored before. */
    ALREADY_IGNORED,
    /**
     * The membership table does not have room for another member or a larger heartbeat from the
     * author's organization.
     */
    FULL
  }

  private final DiscoveryContext node;
  private final DiscoverySettings settings;
  private final MembershipTable table;
  private final LateHeartbeats lateHeartbeats;
  private final PauseDetector checkPauses;
  private final PauseDetector sweepPauses;

  MemberLifecycle(DiscoveryContext node) {
    this.node = node;
    this.settings = node.settings();
    this.table = new MembershipTable(node.limits().maxTombstones());
    this.lateHeartbeats = new LateHeartbeats(settings);
    this.checkPauses = new PauseDetector(settings.expirationCheckInterval());
    this.sweepPauses = new PauseDetector(settings.sweepInterval());
  }

  /** Returns the membership table. Callers must not modify it. */
  MembershipTable table() {
    return table;
  }

  // ---- Heartbeats ----

  /**
   * Compares a heartbeat, which need not be verified, with what is known about its author
   * (discovery §2).
   */
  Freshness freshness(PkiId author, PeerTime time, Envelope envelope) {
    Optional<MemberEntry> known = table.find(author);
    if (known.isPresent()) {
      return freshness(known.get(), time, envelope);
    }
    return table.isStaleForTombstone(author, time) ? Freshness.STALE : Freshness.NEW;
  }

  private Freshness freshness(MemberEntry known, PeerTime time, Envelope envelope) {
    if (time.isAfter(known.time())) {
      return Freshness.NEW;
    }
    if (!known.envelope().isCopyOf(envelope)) {
      return Freshness.STALE;
    }
    boolean addsSecret =
        node.policy().isOwn(known.org()) && !known.hasSecret() && envelope.secret().isPresent();
    return addsSecret ? Freshness.ADDS_SECRET : Freshness.KNOWN;
  }

  /** Applies a verified heartbeat (discovery §6). */
  Outcome applyUpdate(MemberEntry.Update update, HeartbeatPath path, Now now) {
    Optional<MemberEntry> known = table.find(update.author());
    return switch (freshness(update.author(), update.time(), update.envelope())) {
      case KNOWN, STALE -> Outcome.UNCHANGED;
      case ADDS_SECRET -> {
        if (!table.hasRoomFor(update)) {
          yield Outcome.FULL;
        }
        known.ifPresent(member -> table.complete(member, update));
        known.ifPresent(this::reportIfChanged);
        yield Outcome.UPDATED;
      }
      case NEW -> known.isPresent() ? renew(known.get(), update, path, now) : add(update, now);
    };
  }

  private Outcome renew(MemberEntry known, MemberEntry.Update update, HeartbeatPath path, Now now) {
    if (!table.hasRoomFor(update)) {
      return Outcome.FULL;
    }
    LateHeartbeats.Judgment judgment = lateHeartbeats.judge(update, path, now);
    if (judgment != LateHeartbeats.Judgment.COUNTS) {
      return judgment == LateHeartbeats.Judgment.POSSIBLY_LATE
          ? Outcome.POSSIBLY_LATE
          : Outcome.ALREADY_IGNORED;
    }
    boolean wasAlive = table.isAlive(known.pkiId());
    long earliestNanos = path == HeartbeatPath.LISTED ? known.heardNanos() : now.elapsedNanos();
    MemberEntry renewed = table.update(known, update, earliestNanos, now.elapsedNanos());
    if (wasAlive) {
      reportIfChanged(known);
      return Outcome.UPDATED;
    }
    lateHeartbeats.remove(known.pkiId());
    announceAlive(renewed, AliveCause.RESURRECTED, now);
    return Outcome.BECAME_ALIVE;
  }

  private Outcome add(MemberEntry.Update update, Now now) {
    while (isFull(update)) {
      if (!displaceDeadMember(update, now)) {
        return Outcome.FULL;
      }
    }
    announceAlive(table.addAlive(update, now.elapsedNanos()), AliveCause.LEARNED, now);
    return Outcome.BECAME_ALIVE;
  }

  /**
   * Adds an unknown member that a peer reported as dead (discovery §5.4). The member's heartbeat
   * must already have been verified. Known members are left unchanged.
   *
   * @return false if the member is new and there is no room for it
   */
  boolean addReportedDead(MemberEntry.Update update, Now now) {
    if (table.find(update.author()).isPresent()
        || ignoresReport(update.author(), update.time(), now)) {
      return true;
    }
    if (isFull(update) || table.reported() >= node.limits().maxReportedDead()) {
      return false;
    }
    announceDead(table.addReportedDead(update, now.elapsedNanos()), DeathCause.REPORTED, now);
    return true;
  }

  /**
   * Returns whether a report of a dead member is about a heartbeat that this node has already
   * forgotten. Fabric peers can repeat such a report indefinitely, so it extends the tombstone.
   */
  boolean ignoresReport(PkiId member, PeerTime time, Now now) {
    return table.extendTombstone(member, time, now.elapsedNanos());
  }

  private boolean isFull(MemberEntry.Update update) {
    return table.size(update.org()) >= node.limits().maxMembersPerOrg()
        || !table.hasRoomFor(update);
  }

  /**
   * Evicts a dead member to make room for a live one. Dead members at a seed's endpoint are evicted
   * last, and only if a live member now has the same endpoint. Such dead members cannot be exempt
   * from eviction altogether, because any peer can claim to be at a seed's endpoint.
   */
  private boolean displaceDeadMember(MemberEntry.Update update, Now now) {
    Optional<MemberEntry> displaced =
        table
            .longestDead(update.org(), entry -> !table.isAtSeedEndpoint(entry))
            .or(() -> table.longestDead(update.org(), this::isReplaced));
    displaced.ifPresent(entry -> forget(entry, ForgetCause.DISPLACED, now));
    return displaced.isPresent();
  }

  private boolean isReplaced(MemberEntry dead) {
    return table.alive().stream().anyMatch(alive -> alive.sharesEndpointWith(dead));
  }

  /**
   * Returns the newest heartbeat from {@code author} and marks it as forwarded, provided that it
   * matches {@code copy} and has not been forwarded yet. The stored heartbeat is returned instead
   * of {@code copy}, because the stored one has been verified, whereas {@code copy} may carry an
   * unverified secret.
   */
  Optional<Envelope> takeForRelay(PkiId author, Envelope copy) {
    Optional<MemberEntry> known =
        table.find(author).filter(entry -> !entry.relayed() && entry.envelope().isCopyOf(copy));
    known.ifPresent(table::markRelayed);
    return known.map(MemberEntry::envelope);
  }

  // ---- Declaring members dead ----

  /**
   * Declares members dead if they have not sent a heartbeat within {@code aliveExpirationTimeout}
   * (discovery §11). The progress of a large message counts as a heartbeat, because heartbeats wait
   * behind it. The check is skipped if this process has just resumed from a pause, because
   * heartbeats that arrived during the pause may still be waiting to be read.
   *
   * @return the members that were declared dead
   */
  List<MemberEntry> expireSilentMembers(Now now) {
    boolean wasPaused = checkPauses.isOverdue(now);
    checkPauses.recordCheck(now);
    for (Transfer transfer : node.services().messenger().transfers()) {
      table.markHeard(transfer.peer(), transfer.progress().provenNanos());
    }
    List<MemberEntry> silent =
        wasPaused ? List.of() : table.silentFor(settings.aliveExpirationTimeout(), now);
    silent.forEach(entry -> markDead(entry, DeathCause.SILENT, now));
    return silent;
  }

  /**
   * Handles a peer's report that a member has died after the given heartbeat, which must be
   * authentic. If this node fetched that heartbeat late, its timeout started late too. The member
   * is therefore declared dead if the timeout has passed since the previous heartbeat. Neither the
   * report nor that silence would be enough alone, because either node may merely be cut off from
   * the member.
   *
   * @return the member, if it was declared dead
   */
  Optional<MemberEntry> expireIfOverdue(PkiId member, PeerTime lastHeartbeat, Now now) {
    Optional<MemberEntry> overdue = findOverdue(member, lastHeartbeat, now);
    overdue.ifPresent(entry -> markDead(entry, DeathCause.SILENT, now));
    return overdue;
  }

  /** Returns the member if {@link #expireIfOverdue} would declare it dead. */
  Optional<MemberEntry> findOverdue(PkiId member, PeerTime lastHeartbeat, Now now) {
    return table
        .find(member)
        .filter(entry -> table.isAlive(member) && !entry.time().isAfter(lastHeartbeat))
        .filter(entry -> entry.mayBeOverdue(settings.aliveExpirationTimeout(), now));
  }

  /**
   * Declares an unreachable member dead (discovery §11).
   *
   * @return the member, or empty if it was not alive
   */
  Optional<MemberEntry> markUnreachable(PkiId member, Now now) {
    Optional<MemberEntry> alive = table.find(member).filter(entry -> table.isAlive(member));
    alive.ifPresent(entry -> {
      lateHeartbeats.expectFrom(entry, now);
      markDead(entry, DeathCause.UNREACHABLE, now);
    });
    return alive;
  }

  private void markDead(MemberEntry entry, DeathCause cause, Now now) {
    table.markDead(entry);
    node.services().messenger().disconnect(entry.pkiId(), "the member is dead: " + cause, now);
    announceDead(entry, cause, now);
  }

  // ---- Forgetting members ----

  /**
   * Forgets members that have been silent for too long (discovery §8). Members at seed endpoints
   * are kept, and their identities are marked as used. Otherwise, those identities would eventually
   * be removed as unused, and the members would be forgotten along with them. The sweep is skipped
   * if this process has just resumed from a pause.
   */
  void forgetExpiredMembers(Now now) {
    boolean wasPaused = sweepPauses.isOverdue(now);
    sweepPauses.recordCheck(now);
    if (wasPaused) {
      return;
    }
    Duration retention = settings.memoryOfSilent();
    List<MemberEntry> expired = new ArrayList<>(table.silentFor(retention, now));
    for (MemberEntry entry : table.dead()) {
      Duration limit = entry.reported() ? retention.dividedBy(2) : retention;
      if (now.since(entry.heardNanos()).compareTo(limit) > 0) {
        expired.add(entry);
      }
    }
    for (MemberEntry entry : expired) {
      if (table.isAtSeedEndpoint(entry)) {
        node.identities().get(entry.pkiId(), now);
      } else {
        forget(entry, ForgetCause.EXPIRED, now);
      }
    }
    table.dropForgotten(retention.multipliedBy(2), now);
  }

  /** Forgets a member whose identity was removed (discovery §13). */
  void purge(PkiId member, Now now) {
    table.find(member).ifPresent(entry -> forget(entry, ForgetCause.IDENTITY_PURGED, now));
  }

  private void forget(MemberEntry entry, ForgetCause cause, Now now) {
    table.forget(entry);
    lateHeartbeats.remove(entry.pkiId());
    node.emit(new GossipEvent.MemberForgotten(entry.pkiId(), cause));
    node.listener().forgotten(entry.pkiId(), now);
    node.listener().membersChanged(now);
  }

  // ---- Events ----

  private void announceAlive(MemberEntry entry, AliveCause cause, Now now) {
    node.emit(
        new GossipEvent.MemberAlive(entry.pkiId(), entry.member().preferredEndpoint(), cause));
    report(entry.member());
    node.listener().membersChanged(now);
  }

  private void reportIfChanged(MemberEntry previous) {
    NetworkMember old = previous.member();
    NetworkMember member = table.find(old.pkiId()).orElseThrow().member();
    boolean isSame =
        member.preferredEndpoint().equals(old.preferredEndpoint())
            && member.externalEndpoint().equals(old.externalEndpoint())
            && member.metadata().equals(old.metadata());
    if (!isSame && table.isAlive(old.pkiId())) {
      report(member);
    }
  }

  private void report(NetworkMember member) {
    node.emit(
        new GossipEvent.MemberUpdated(
            member.pkiId(),
            member.preferredEndpoint(),
            member.externalEndpoint(),
            member.metadata()));
  }

  private void announceDead(MemberEntry entry, DeathCause cause, Now now) {
    node.emit(new GossipEvent.MemberDead(entry.pkiId(), entry.member().preferredEndpoint(), cause));
    node.listener().membersChanged(now);
  }

  /**
   * Returns the current usage of each bounded table. A silent member may be kept for at most twice
   * the usual retention time, not counting time during which this process was paused.
   */
  List<ResourceUsage> usages(Now now) {
    DiscoveryLimits limits = node.limits();
    long longestSilent =
        table.dead().stream()
            .filter(entry -> !table.isAtSeedEndpoint(entry))
            .mapToLong(entry -> now.since(entry.heardNanos()).toMillis())
            .max()
            .orElse(0);
    long countable = Math.min(longestSilent, sweepPauses.timeSincePause(now).toMillis());
    return List.of(
        new ResourceUsage(
            "members of an organization", table.largestSize(), limits.maxMembersPerOrg()),
        new ResourceUsage("reported dead", table.reported(), limits.maxReportedDead()),
        new ResourceUsage("tombstones", table.forgottenSize(), limits.maxTombstones()),
        new ResourceUsage(
            "age of a dead member in ms",
            countable,
            settings.memoryOfSilent().multipliedBy(2).toMillis()));
  }
}
