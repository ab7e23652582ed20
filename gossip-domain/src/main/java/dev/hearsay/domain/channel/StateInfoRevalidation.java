// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Reverifies the stored StateInfos after the channel's configuration changes (channels §1.2).
 *
 * <p>The caller immediately removes the StateInfos of organizations that are no longer in the
 * channel. The remaining StateInfos are verified a few at a time. They stay in the store unless
 * they fail verification, so the channel keeps working. A StateInfo that is replaced in the
 * meantime does not need to be checked again, because its replacement was verified against the new
 * configuration.
 */
final class StateInfoRevalidation {

  /** The maximum number of StateInfos that are reverified concurrently. */
  private static final int MAX_RUNNING = 128;

  private final ChannelSession session;
  private final ChannelContext node;
  private final Rejections rejections;
  private final StateInfoStore store;
  private final SequencedSet<PkiId> pending = new LinkedHashSet<>();
  private long round;
  private int running;

  StateInfoRevalidation(ChannelSession session, StateInfoStore store) {
    this.session = session;
    this.node = session.node();
    this.rejections = session.rejections().about("under the new configuration, ");
    this.store = store;
  }

  /** Restarts reverification with all stored StateInfos. */
  void begin(Now now) {
    round++;
    running = 0;
    pending.clear();
    store.ofOthers().forEach(entry -> pending.add(entry.author()));
    proceed(now);
  }

  /** Continues reverification, and retries StateInfos that were rejected because of overload. */
  void proceed(Now now) {
    while (running < MAX_RUNNING && !pending.isEmpty()) {
      PkiId author = pending.removeFirst();
      store.get(author).ifPresent(entry -> verify(entry, now));
    }
  }

  private void verify(StateInfoEntry entry, Now now) {
    Optional<ValidatedIdentity> author = node.identities().get(entry.author(), now);
    if (author.isEmpty()) {
      store.remove(entry.author());
      return;
    }
    running++;
    long startedIn = round;
    session.verify(
        new MessageCheck(
            entry.message(), entry.author(), new Signer.Reader(author.get(), session.channel())),
        entry.author(),
        now,
        (result, later) -> {
          if (startedIn == round) {
            verified(entry, result, later);
          }
        });
  }

  /** Handles a verification result that is based on the configuration currently in effect. */
  private void verified(StateInfoEntry entry, VerificationResult<VerifiedMessage> result, Now now) {
    running--;
    switch (result) {
      case VerificationResult.Passed<?> passed -> proceed(now);
      case VerificationResult.Failed(Rejection reason, String detail) -> {
        if (reason == Rejection.OVERLOADED) {
          // The next StateInfo would be rejected too, so let proceed() retry later.
          pending.add(entry.author());
        } else {
          drop(entry, reason, detail);
          proceed(now);
        }
      }
    }
  }

  private void drop(StateInfoEntry checked, Rejection reason, String detail) {
    boolean isStillStored =
        store
            .get(checked.author())
            .filter(entry -> entry.info().time().equals(checked.info().time()))
            .isPresent();
    if (isStillStored) {
      rejections.add(reason, checked.author(), detail);
      store.remove(checked.author());
    }
  }
}
