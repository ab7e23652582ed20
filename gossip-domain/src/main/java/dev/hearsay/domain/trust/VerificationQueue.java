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
 * Verifies messages or blocks outside of the node loop, each distinct one once. Copies of one that
 * is being verified wait for its result.
 *
 * <p>A peer that causes more than its share of the checks, at a time or per second, gets {@code
 * OVERLOADED} for everything but such copies.
 *
 * <p>Owned by the node loop. Each request is answered exactly once, by {@link #complete} or {@link
 * #deliverReady}, never before {@link #verify} has returned.
 *
 * @param <C> what is to be verified
 * @param <V> proves that it was verified
 */
public abstract class VerificationQueue<C extends Check, V> {

  private static final int MAX_WAITING = 256;

  private final String content;
  private final int maxChecks;
  private final FairShares<PkiId> shares;
  private final RateLimiter<PkiId> rateLimiter;
  private final GossipMetrics metrics;

  /** The running checks, each with the requests that wait for its result, the oldest first. */
  private final Map<Key, List<Waiter<C, V>>> running = new LinkedHashMap<>();

  /** The running checks that began before the trusted identities or configurations changed. */
  private final Set<Key> outdated = new HashSet<>();

  private final Queue<Answer<V>> ready = new ArrayDeque<>();

  /**
   * Equal for equal checks.
   *
   * @param envelope the signed bytes and the signature, without the secret
   * @param policyOf see {@link Check#policyOf}
   */
  public record Key(Envelope.Key envelope, ChannelId policyOf) {}

  /**
   * The result of one job of the offload, for {@link #complete}.
   *
   * @param signatures how many signatures were checked at most
   */
  public record Completed<V>(Key key, VerificationResult<V> result, int signatures) {}

  /** A request that waits for the result of a check. */
  record Waiter<C extends Check, V>(
      C check, PkiId from, Now asked, BiConsumer<VerificationResult<V>, Now> callback) {

    int weight() {
      return check.message().weight();
    }
  }

  /** A result that needed no check. */
  private record Answer<V>(
      VerificationResult<V> result, BiConsumer<VerificationResult<V>, Now> callback) {}

  /**
   * An empty queue.
   *
   * @param content what {@link #fill} calls the running checks
   * @param maxChecks how many checks may run at a time
   * @param shares how many of them one peer may cause
   * @param rateLimiter how many signature checks a peer may cause per second
   */
  VerificationQueue(
      String content,
      int maxChecks,
      FairShares<PkiId> shares,
      RateLimiter<PkiId> rateLimiter,
      GossipMetrics metrics) {
    this.content = content;
    this.maxChecks = maxChecks;
    this.shares = shares;
    this.rateLimiter = rateLimiter;
    this.metrics = metrics;
  }

  // ---- what differs between messages and blocks

  /**
   * Starts a check outside of the node loop.
   *
   * @return how many signatures it checks at most
   */
  abstract int submit(Key key, C check, PkiId from, Now now);

  /** Whether a result stands although trust has changed while the check ran. */
  abstract boolean stands(VerificationResult<V> result);

  /** The check to run if a result does not stand. */
  abstract C again(C check);

  /** Passes a result to the requests that waited for it. */
  void answer(List<Waiter<C, V>> waiters, VerificationResult<V> result, Now now) {
    waiters.forEach(waiter -> waiter.callback().accept(result, now));
  }

  // ---- requests

  /**
   * Verifies a message or a block.
   *
   * @param from the peer that sent it, to whose limits the check counts
   * @param callback gets the result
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
    } else if (others != null && others.size() < MAX_WAITING) {
      others.add(waiter);
    } else {
      answerLater(new VerificationResult.Failed<>(Rejection.OVERLOADED, ""), waiter.callback());
    }
  }

  private boolean mayStart(Waiter<C, V> waiter, Now now) {
    return running.size() < maxChecks
        && shares.permits(waiter.from(), 1, waiter.weight())
        && (!waiter.check().isRateLimited() || rateLimiter.permits(waiter.from(), now));
  }

  private void start(Key key, Waiter<C, V> first, Now now) {
    List<Waiter<C, V>> waiters = new ArrayList<>(1);
    waiters.add(first);
    running.put(key, waiters);
    shares.add(first.from(), first.weight());
    int signatures = submit(key, first.check(), first.from(), now);
    if (first.check().isRateLimited()) {
      rateLimiter.take(first.from(), signatures, now);
    }
  }

  /** Answers a request without a check, at the end of this step. */
  void answerLater(VerificationResult<V> result, BiConsumer<VerificationResult<V>, Now> callback) {
    ready.add(new Answer<>(result, callback));
  }

  // ---- results

  /** Passes the result of a job to all requests that wait for it. */
  public void complete(Completed<V> completed, Now now) {
    List<Waiter<C, V>> waiters = running.remove(completed.key());
    if (waiters == null) {
      return;
    }
    Waiter<C, V> first = waiters.getFirst();
    shares.remove(first.from(), first.weight());
    metrics.on(new GossipEvent.SignaturesChecked(completed.signatures()));
    if (outdated.remove(completed.key()) && !stands(completed.result())) {
      waiters.forEach(waiter -> repeat(waiter, now));
      return;
    }
    Lane lane = Lane.of(first.check().message().content());
    metrics.on(new GossipEvent.Verified(lane, now.since(first.asked().elapsedNanos())));
    answer(waiters, completed.result(), now);
  }

  private void repeat(Waiter<C, V> waiter, Now now) {
    C check = again(waiter.check());
    admit(new Waiter<>(check, waiter.from(), waiter.asked(), waiter.callback()), now);
  }

  /** Answers the requests that needed no check. Called at the end of each step. */
  public void deliverReady(Now now) {
    for (Answer<V> next = ready.poll(); next != null; next = ready.poll()) {
      next.callback().accept(next.result(), now);
    }
  }

  // ---- changes of trust

  /**
   * Repeats the running verifications, because the trusted identities or channel configurations
   * have changed.
   */
  public void invalidatePending() {
    outdated.addAll(running.keySet());
  }

  /** Repeats some of the running verifications. */
  void invalidate(Predicate<C> affected) {
    running.forEach((key, waiters) -> {
      if (affected.test(waiters.getFirst().check())) {
        outdated.add(key);
      }
    });
  }

  /** The number of running checks, and its limit. */
  public ResourceUsage fill() {
    return new ResourceUsage(content, running.size(), maxChecks);
  }
}
