// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.IdentityStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The known identities, indexed by PKI-ID (identities §8).
 *
 * <p>The mapper stores only {@link ValidatedIdentity} instances, which the crypto service has
 * already validated.
 *
 * <p>An identity is removed when its certificate expires, when it has been unused for {@code
 * usageThreshold}, when it is purged, or when the table is full and it is the least recently used.
 * This node's own identity is never removed for being unused or to make room. The listener is
 * notified after each removal.
 *
 * <p>Certificate expiry follows the wall clock, which can be adjusted. The mapper therefore sets a
 * timer for the next expiry and also checks again on every sweep. Confined to the node loop.
 */
@InternalApi
public final class IdentityMapper implements IdentityStore {

  /** The delay between a certificate's expiry and the removal of its identity, as in Fabric. */
  private static final Duration AFTER_EXPIRY = Duration.ofMillis(1);

  private final IdentitySettings settings;
  private final ValidatedIdentity self;
  private final Scheduler<IdentityTimer> timers;
  private final GossipMetrics metrics;
  private final IdentityListener listener;
  private final IdentityTable table;
  private Instant scheduledExpiry = Instant.MAX;
  private long scheduledNumber;
  private boolean stopped;

  /** Creates a mapper that contains only this node's identity. */
  public IdentityMapper(
      IdentitySettings settings,
      ValidatedIdentity self,
      Scheduler<IdentityTimer> timers,
      GossipMetrics metrics,
      IdentityListener listener) {
    this.settings = settings;
    this.self = self;
    this.timers = timers;
    this.metrics = metrics;
    this.listener = listener;
    this.table = new IdentityTable(self);
  }

  /** Starts checking for unused and expired identities. */
  public void start(Now now) {
    timers.schedule(settings.sweepInterval(), new IdentityTimer.Sweep());
    scheduleNextExpiry(now);
  }

  /** Stops the periodic checks. The identities can still be read. */
  public void stop() {
    stopped = true;
  }

  @Override
  public ValidatedIdentity self() {
    return self;
  }

  @Override
  public boolean put(ValidatedIdentity identity, Now now) {
    if (identity.isExpiredAt(now.wall())) {
      return reject(
          identity,
          Rejection.EXPIRED_IDENTITY,
          "the certificate expired at " + identity.expiresAt());
    }
    if (table.contains(identity.pkiId())) {
      return true;
    }
    int bytes = identity.identity().serialized().length();
    if (bytes > settings.maxIdentityBytes()) {
      return reject(
          identity,
          Rejection.OVERSIZED_MESSAGE,
          "the identity has " + bytes + " bytes; the limit is " + settings.maxIdentityBytes());
    }
    table.put(identity.compact(), now.elapsedNanos());
    metrics.on(new GossipEvent.IdentityLearned(identity.pkiId(), identity.org()));
    evictExcess(now);
    scheduleNextExpiry(now);
    return true;
  }

  @Override
  public Optional<ValidatedIdentity> get(PkiId peer, Now now) {
    return Optional.ofNullable(table.use(peer, now.elapsedNanos()));
  }

  /** Returns a peer's identity without marking it as used. */
  public Optional<ValidatedIdentity> peek(PkiId peer) {
    return table.peek(peer);
  }

  /**
   * Returns all stored identities, including this node's, in a deterministic order. The list is
   * cached until an identity changes.
   */
  public List<ValidatedIdentity> all() {
    return table.all();
  }

  /**
   * Removes unused identities, and then returns the remaining identities that match the filter. The
   * caller should revalidate them outside the node loop and pass the results to {@link
   * #revalidated}. This does not count as a use, because regular revalidations would then keep
   * every identity.
   */
  public List<ValidatedIdentity> identitiesToRevalidate(
      Predicate<ValidatedIdentity> filter, Now now) {
    dropUnused(now);
    return table.all().stream().filter(filter).toList();
  }

  /**
   * Applies the result of a revalidation. Has no effect if the identity was removed in the
   * meantime.
   *
   * @param validated the identity as returned by {@link #identitiesToRevalidate}
   */
  public void revalidated(ValidatedIdentity validated, IdentityVerdict verdict, Now now) {
    if (table.peek(validated.pkiId()).filter(validated::equals).isEmpty()) {
      return;
    }
    switch (verdict) {
      case IdentityVerdict.Valid valid -> replace(validated, valid.identity(), now);
      case IdentityVerdict.Refused refused -> {
        reject(validated, refused.reason(), refused.detail());
        purge(validated.pkiId(), PurgeCause.SUSPECTED, now);
      }
    }
  }

  /** Removes an identity for the given reason. Has no effect if the identity is not stored. */
  public void purge(PkiId peer, PurgeCause cause, Now now) {
    if (table.remove(peer)) {
      metrics.on(new GossipEvent.IdentityPurged(peer, cause));
      listener.purged(peer, cause, now);
    }
  }

  /** Handles a timer that has fired. */
  public void timer(IdentityTimer timer, Now now) {
    if (stopped) {
      return;
    }
    switch (timer) {
      case IdentityTimer.Sweep sweep -> {
        timers.schedule(settings.sweepInterval(), sweep);
        dropUnused(now);
        dropExpired(now);
      }
      case IdentityTimer.NextExpiry(long number) -> {
        if (number == scheduledNumber) {
          dropExpired(now);
        }
      }
    }
  }

  private void replace(ValidatedIdentity old, ValidatedIdentity fresh, Now now) {
    if (!fresh.pkiId().equals(old.pkiId())) {
      throw new IllegalStateException(
          "identity of " + old.pkiId() + " was validated as the identity of " + fresh.pkiId());
    }
    table.replace(fresh.compact());
    dropExpired(now);
  }

  private void evictExcess(Now now) {
    while (table.others() > settings.maxIdentities()
        || table.otherBytes() > settings.maxTotalBytes()) {
      table.leastRecentlyUsed().ifPresent(surplus -> purge(surplus, PurgeCause.DISPLACED, now));
    }
  }

  private void dropUnused(Now now) {
    long threshold = now.elapsedNanos() - settings.usageThreshold().toNanos();
    table.unusedSince(threshold).forEach(peer -> purge(peer, PurgeCause.UNUSED, now));
  }

  private void dropExpired(Now now) {
    table.expiredAt(now.wall()).forEach(peer -> purge(peer, PurgeCause.EXPIRED, now));
    scheduledExpiry = Instant.MAX;
    scheduleNextExpiry(now);
  }

  /**
   * Sets a timer for the next certificate expiry, but only if that expiry falls before the next
   * sweep.
   */
  private void scheduleNextExpiry(Now now) {
    Instant next = table.nextExpiry();
    if (stopped
        || !next.isBefore(scheduledExpiry)
        || next.isAfter(now.wall().plus(settings.sweepInterval()))) {
      return;
    }
    scheduledExpiry = next;
    scheduledNumber++;
    timers.schedule(
        Duration.between(now.wall(), next).plus(AFTER_EXPIRY),
        new IdentityTimer.NextExpiry(scheduledNumber));
  }

  private boolean reject(ValidatedIdentity identity, Rejection reason, String detail) {
    metrics.on(new GossipEvent.Rejected(reason, identity.pkiId().toString(), detail));
    return false;
  }

  /** Returns the table's current usage relative to each of its limits. */
  public List<ResourceUsage> usages() {
    return List.of(
        new ResourceUsage("identities", table.others(), settings.maxIdentities()),
        new ResourceUsage("bytes of identities", table.otherBytes(), settings.maxTotalBytes()));
  }
}
