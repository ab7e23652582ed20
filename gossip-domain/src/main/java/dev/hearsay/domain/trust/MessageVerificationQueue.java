// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerificationResult.Failed;
import dev.hearsay.domain.trust.VerificationResult.Passed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The verification queue for signed messages. It caches each author's last verified message. If
 * another copy of a message arrives during verification and carries a different secret, that copy
 * is verified separately afterward.
 */
public class MessageVerificationQueue extends VerificationQueue<MessageCheck, VerifiedMessage> {

  private static final int MAX_CHECKS = 8_192;
  private static final int MAX_CHECKS_FOR_ONE_PEER = MAX_CHECKS / 8;

  /**
   * The number of concurrent checks that are shared among all peers. The remaining capacity is
   * reserved for peers that have no check running, so that each of them can still have one message
   * checked.
   */
  private static final int MAX_SHARED_CHECKS = MAX_CHECKS - MAX_CHECKS_FOR_ONE_PEER;

  private static final int MAX_AUTHORS = 20_000;

  private final MessageVerifier verifier;
  private final Offload<Completed<VerifiedMessage>> offload;
  private final VerificationCache cache = new VerificationCache(MAX_AUTHORS);

  /**
   * Creates an empty queue.
   *
   * @param rateLimiter the limit on how many signature checks a peer may trigger
   * @param maxSharedBytes the byte budget for messages, shared among peers. A message from a peer
   *     that has no check running is accepted until twice the budget is in use
   */
  public MessageVerificationQueue(
      MessageVerifier verifier,
      Offload<Completed<VerifiedMessage>> offload,
      GossipMetrics metrics,
      RateLimiter<PkiId> rateLimiter,
      long maxSharedBytes) {
    super(
        "running checks",
        MAX_CHECKS,
        2 * maxSharedBytes,
        new FairShares<>(MAX_SHARED_CHECKS, MAX_CHECKS_FOR_ONE_PEER, maxSharedBytes),
        rateLimiter,
        metrics);
    this.verifier = verifier;
    this.offload = offload;
  }

  @Override
  public void verify(
      MessageCheck check,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    Optional<VerifiedMessage> known =
        cached(check).filter(message -> !message.author().isExpiredAt(now.wall()));
    if (known.isPresent()) {
      answerLater(new Passed<>(known.get()), callback);
    } else {
      super.verify(check, from, now, callback);
    }
  }

  /**
   * Looks up a check in the cache. Checks against a channel's Readers policy bypass the cache,
   * because a cached signature does not prove that the author may read the channel.
   */
  private Optional<VerifiedMessage> cached(MessageCheck check) {
    return check.signer() instanceof Signer.Reader
        ? Optional.empty()
        : cache.get(check.claimed(), check.message());
  }

  @Override
  int submit(Key key, MessageCheck check, PkiId from, Now now) {
    Optional<SecretEnvelope> secret = check.message().envelope().secret();
    boolean secretVerified =
        secret.filter(signed -> cache.hasVerified(check.claimed(), signed)).isPresent();
    int signatures = secret.isPresent() && !secretVerified ? 2 : 1;
    Instant wall = now.wall();
    // Each sender has its own offload lane, so a flood of forged messages delays only the messages
    // from that sender.
    offload.submit(
        from, () -> new Completed<>(key, verifier.verify(check, wall, secretVerified), signatures));
    return signatures;
  }

  @Override
  boolean isValidAfterTrustChange(VerificationResult<VerifiedMessage> result) {
    return result instanceof Failed;
  }

  /**
   * A carried identity may owe its validity to any channel. The remaining checks have a stored
   * author, which the node revalidates separately, and {@linkplain #forget forgets} if it fails.
   */
  @Override
  boolean dependsOn(MessageCheck check, ChannelId channel) {
    return check.signer() instanceof Signer.Carried
        || check.policyOf().equals(channel)
        || check.message().message().channel().equals(channel);
  }

  @Override
  MessageCheck recheckFor(MessageCheck check) {
    return check.withRevalidation();
  }

  @Override
  void answer(
      List<Waiter<MessageCheck, VerifiedMessage>> waiters,
      VerificationResult<VerifiedMessage> result,
      Now now) {
    MessageCheck verified = waiters.getFirst().check();
    if (result instanceof Passed<VerifiedMessage>(VerifiedMessage message)
        && !(verified.signer() instanceof Signer.Reader)) {
      cache.put(message);
    }
    for (Waiter<MessageCheck, VerifiedMessage> waiter : waiters) {
      if (holdsFor(result, verified.message().envelope(), waiter.check().message().envelope())) {
        waiter.callback().accept(result, now);
      } else {
        verify(waiter.check(), waiter.from(), now, waiter.callback());
      }
    }
  }

  /**
   * Returns whether the result for one copy of a message also applies to another copy, which may
   * have a different secret.
   */
  private static boolean holdsFor(
      VerificationResult<VerifiedMessage> result, Envelope verified, Envelope copy) {
    if (verified.secret().equals(copy.secret())) {
      return true;
    }
    return switch (result) {
      case Passed<?> passed -> copy.secret().isEmpty();
      case Failed<?> failed -> failed.reason() != Rejection.BAD_SECRET_SIGNATURE;
    };
  }

  /**
   * Removes an author's cached message and repeats any verifications in progress for that author.
   * Called when the author's identity has been removed, because the author's certificate may have
   * been revoked.
   */
  public void forget(PkiId author) {
    cache.remove(author);
    invalidate(check -> check.claimed().equals(author));
  }
}
