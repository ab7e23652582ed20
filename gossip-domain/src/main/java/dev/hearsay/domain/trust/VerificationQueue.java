// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.time.SlowLink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * A queue that verifies messages or blocks outside the node loop. Each distinct item is verified
 * once, and copies that arrive during its verification wait for the result.
 *
 * <p>If a peer exceeds its share of concurrent checks or its rate limit, its requests fail with
 * {@code OVERLOADED}, except for copies of items that are already being verified. Those copies have
 * a byte limit of their own.
 *
 * <p>Confined to the node loop. Each request receives exactly one result, through {@link #complete}
 * or {@link #deliverReady}, and never before {@link #verify} has returned.
 *
 * @param <C> the type of item to verify
 * @param <V> the type that proves an item was verified
 */
public abstract class VerificationQueue<C extends Check, V> {

  private static final int MAX_WAITING = 256;

  private final String content;
  private final int maxChecks;
  private final long maxBytes;
  private final FairShares<Owner> shares;
  private final FairShares<PkiId> copies;
  private final RateLimiter<PkiId> rateLimiter;
  private final GossipMetrics metrics;

  /** The running checks, each with the requests that are waiting for its result, oldest first. */
  private final Map<Key, List<Waiter<C, V>>> running = new LinkedHashMap<>();

  /** The running checks that started before the trusted identities or configurations changed. */
  private final Set<Key> outdated = new HashSet<>();

  private final Queue<Answer<V>> ready = new ArrayDeque<>();

  /**
   * The key that identifies duplicate checks.
   *
   * @param envelope the signed bytes and the signature, without the secret
   * @param policyOf the channel whose policy must be satisfied; see {@link Check#policyOf}
   */
  public record Key(Envelope.Key envelope, ChannelId policyOf) {}

  /**
   * The result of an offloaded verification job, to be passed to {@link #complete}.
   *
   * @param signatures an upper bound on the number of signatures that were checked
   */
  public record Completed<V>(Key key, VerificationResult<V> result, int signatures) {}

  /** A peer has two shares, so that its large block does not shut out its small ones. */
  record Owner(PkiId peer, boolean isLargeBlock) {}

  /** A request that is waiting for the result of a check. */
  record Waiter<C extends Check, V>(
      C check, PkiId from, Now asked, BiConsumer<VerificationResult<V>, Now> callback) {

    int weight() {
      return check.weight();
    }

    Owner owner() {
      return new Owner(from, check instanceof BlockCheck && weight() >= SlowLink.LARGE_BYTES);
    }
  }

  /** A result that was available without running a check. */
  private record Answer<V>(
      VerificationResult<V> result, BiConsumer<VerificationResult<V>, Now> callback) {}

  /**
   * Creates an empty queue.
   *
   * @param content the name under which {@link #usage} reports the running checks
   * @param maxChecks the maximum number of concurrent checks
   * @param maxBytes the size of the running checks at which no peer can start another check
   * @param shares the limit on each peer's share of those checks
   * @param rateLimiter the limit on how many signature checks a peer may trigger per second
   */
  VerificationQueue(
      String content,
      int maxChecks,
      long maxBytes,
      FairShares<Owner> shares,
      RateLimiter<PkiId> rateLimiter,
      GossipMetrics metrics) {
    this.content = content;
    this.maxChecks = maxChecks;
    this.maxBytes = maxBytes;
    this.shares = shares;
    this.copies = new FairShares<>(Integer.MAX_VALUE, maxBytes / 2);
    this.rateLimiter = rateLimiter;
    this.metrics = metrics;
  }

  // ---- Behavior that differs between messages and blocks ----

  /**
   * Starts a check outside the node loop.
   *
   * @return an upper bound on the number of signatures that the check verifies
   */
  abstract int submit(Key key, C check, PkiId from, Now now);

  /**
   * Returns whether a result remains valid even though the trusted identities or channel
   * configurations changed while the check was running.
   */
  abstract boolean isValidAfterTrustChange(VerificationResult<V> result);

  /** Returns whether a check must be repeated if a channel's configuration changes. */
  abstract boolean dependsOn(C check, ChannelId channel);

  /** Returns the check to run when a result is no longer valid. */
  abstract C recheckFor(C check);

  /** Passes a result to the requests that were waiting for it. */
  void answer(List<Waiter<C, V>> waiters, VerificationResult<V> result, Now now) {
    waiters.forEach(waiter -> waiter.callback().accept(result, now));
  }

  // ---- Requests ----

  /**
   * Queues a message or block for verification.
   *
   * @param from the peer that sent the item; the check counts toward that peer's limits
   * @param callback the callback that receives the result
   */
  public void verify(
      C check, PkiId from, Now now, BiConsumer<VerificationResult<V>, Now> callback) {
    admit(new Waiter<>(check, from, now, callback), now);
  }

  private void admit(Waiter<C, V> waiter, Now now) {
    Key key = new Key(waiter.check().message().envelope().key(), waiter.check().policyOf());
    List<Waiter<C, V>> others = running.get(key);
    if (others == null && mayStart(waiter, now)) {
      start(key, waiter, now);
    } else if (others != null
        && others.size() < MAX_WAITING
        && copies.permits(waiter.from(), 1, waiter.weight())) {
      copies.add(waiter.from(), waiter.weight());
      others.add(waiter);
    } else {
      answerLater(new VerificationResult.Failed<>(Rejection.OVERLOADED, ""), waiter.callback());
    }
  }

  private boolean mayStart(Waiter<C, V> waiter, Now now) {
    return running.size() < maxChecks
        && shares.bytes() < maxBytes
        && shares.permits(waiter.owner(), 1, waiter.weight())
        && (!waiter.check().isRateLimited() || rateLimiter.permits(waiter.from(), now));
  }

  private void start(Key key, Waiter<C, V> first, Now now) {
    List<Waiter<C, V>> waiters = new ArrayList<>(1);
    waiters.add(first);
    running.put(key, waiters);
    shares.add(first.owner(), first.weight());
    int signatures = submit(key, first.check(), first.from(), now);
    if (first.check().isRateLimited()) {
      rateLimiter.take(first.from(), signatures, now);
    }
  }

  /**
   * Queues a result that is available without running a check. The result is delivered at the end
   * of the node loop's current step.
   */
  void answerLater(VerificationResult<V> result, BiConsumer<VerificationResult<V>, Now> callback) {
    ready.add(new Answer<>(result, callback));
  }

  // ---- Results ----

  /** Passes the result of a job to every request that is waiting for it. */
  public void complete(Completed<V> completed, Now now) {
    List<Waiter<C, V>> waiters = running.remove(completed.key());
    if (waiters == null) {
      return;
    }
    Waiter<C, V> first = waiters.getFirst();
    shares.remove(first.owner(), first.weight());
    waiters.subList(1, waiters.size()).forEach(copy -> copies.remove(copy.from(), copy.weight()));
    metrics.on(new GossipEvent.SignaturesChecked(completed.signatures()));
    if (outdated.remove(completed.key()) && !isValidAfterTrustChange(completed.result())) {
      waiters.forEach(waiter -> repeat(waiter, now));
      return;
    }
    Lane lane = Lane.of(first.check().message().content());
    metrics.on(new GossipEvent.Verified(lane, now.since(first.asked().elapsedNanos())));
    answer(waiters, completed.result(), now);
  }

  private void repeat(Waiter<C, V> waiter, Now now) {
    C check = recheckFor(waiter.check());
    admit(new Waiter<>(check, waiter.from(), waiter.asked(), waiter.callback()), now);
  }

  /**
   * Delivers the results that were available without running a check. Called at the end of each
   * step of the node loop.
   */
  public void deliverReady(Now now) {
    for (Answer<V> next = ready.poll(); next != null; next = ready.poll()) {
      next.callback().accept(next.result(), now);
    }
  }

  // ---- Trust changes ----

  /**
   * Marks all running verifications as outdated, which causes them to be repeated. Called when the
   * trusted identities change.
   */
  public void invalidatePending() {
    outdated.addAll(running.keySet());
  }

  /**
   * Marks the running verifications that depend on a channel's configuration as outdated, which
   * causes them to be repeated.
   */
  public void invalidatePending(ChannelId channel) {
    invalidate(check -> dependsOn(check, channel));
  }

  /**
   * Marks the running verifications that match the predicate as outdated, which causes them to be
   * repeated.
   */
  void invalidate(Predicate<C> affected) {
    running.forEach((key, waiters) -> {
      if (affected.test(waiters.getFirst().check())) {
        outdated.add(key);
      }
    });
  }

  /** Returns the number of running checks, along with the limit. */
  public ResourceUsage usage() {
    return new ResourceUsage(content, running.size(), maxChecks);
  }
}
