// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.BiConsumer;

/**
 * Reverifies the stored StateInfos after the channel's configuration changes (channels §1.2).
 *
 * <p>The StateInfos of organizations that are no longer in the channel are removed immediately. The
 * remaining StateInfos are verified a few at a time. They stay in the store unless they fail
 * verification, so the channel keeps working, but {@link ChannelOutbox} waits for each author's
 * verdict. A StateInfo that is replaced in the meantime does not need to be checked again, because
 * its replacement was verified against the new configuration.
 */
final class StateInfoRevalidation {

  /** The maximum number of StateInfos that are reverified concurrently. */
  private static final int MAX_RUNNING = 128;

  private final ChannelSession session;
  private final ChannelContext node;
  private final Rejections rejections;
  private final StateInfoStore store;
  private final SequencedSet<PkiId> pending = new LinkedHashSet<>();
  private final BiConsumer<PkiId, Now> onVerdict;

  /** The peers that have no verdict yet. */
  private final Map<PkiId, OrgId> awaited = new HashMap<>();

  /** The peers that have failed. A peer is readmitted as soon as the store has its StateInfo. */
  private final Map<PkiId, OrgId> failed;

  /** The blocks below this number follow no update whose verdicts are awaited. */
  private long clearedBelow;

  private long round;
  private int running;

  StateInfoRevalidation(
      ChannelSession session, StateInfoStore store, BiConsumer<PkiId, Now> onVerdict) {
    this.session = session;
    this.node = session.node();
    this.rejections = session.rejections().about("under the new configuration, ");
    this.store = store;
    this.onVerdict = onVerdict;
    this.failed = BoundedCollections.map(node.limits().maxStateInfos());
  }

  /**
   * Restarts reverification with all stored StateInfos.
   *
   * @param firstLater the lowest block number that may follow the update
   */
  void begin(ChannelOrgs orgs, long firstLater, Now now) {
    clearedBelow = awaited.isEmpty() ? firstLater : BlockNumbers.lower(clearedBelow, firstLater);
    round++;
    running = 0;
    pending.clear();
    store.ofOthers().forEach(entry -> awaited.put(entry.author(), entry.org()));
    store.removeIf(entry -> !orgs.contains(entry.org()));
    store.ofOthers().forEach(entry -> pending.add(entry.author()));
    awaited.keySet().stream()
        .filter(peer -> !isMember(peer))
        .sorted()
        .toList()
        .forEach(peer -> decide(peer, now));
    proceed(now);
  }

  /**
   * Continues reverification, and retries StateInfos that overload or a failing adapter has left
   * unverified.
   */
  void proceed(Now now) {
    while (running < MAX_RUNNING && !pending.isEmpty()) {
      PkiId author = pending.removeFirst();
      store.get(author).ifPresentOrElse(entry -> verify(entry, now), () -> decide(author, now));
    }
  }

  private void verify(StateInfoEntry entry, Now now) {
    Optional<ValidatedIdentity> author = node.identities().get(entry.author(), now);
    if (author.isEmpty()) {
      store.remove(entry.author());
      decide(entry.author(), now);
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
    if (result instanceof VerificationResult.Failed(Rejection reason, String detail)) {
      if (reason == Rejection.CRYPTO_ADAPTER_FAILED) {
        rejections.add(reason, entry.author(), detail);
      }
      if (BlockGate.leavesUnverified(reason)) {
        // The next StateInfo would be rejected too, so let proceed() retry later.
        pending.add(entry.author());
        return;
      }
      drop(entry, reason, detail);
    }
    decide(entry.author(), now);
    proceed(now);
  }

  private void decide(PkiId peer, Now now) {
    OrgId org = awaited.remove(peer);
    if (org != null && !isMember(peer)) {
      failed.put(peer, org);
    }
    onVerdict.accept(peer, now);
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

  // ---- verdicts

  boolean isAwaited(PkiId peer) {
    return awaited.containsKey(peer);
  }

  /** Returns whether a block has to wait for a peer's verdict. */
  boolean isAwaited(PkiId peer, long number) {
    return isAwaited(peer) && !BlockNumbers.isBelow(number, clearedBelow);
  }

  boolean isMember(PkiId peer) {
    return store.contains(peer);
  }

  boolean isExcluded(PkiId peer) {
    return failed.containsKey(peer) && !isMember(peer);
  }

  List<PkiId> excludedOfOwnOrg() {
    return failed.entrySet().stream()
        .filter(peer -> node.isOwn(peer.getValue()) && !isMember(peer.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
