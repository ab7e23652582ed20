// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Holds back a channel's blocks and application messages while a configuration update may exclude
 * their recipient. A block above an update waits until the ledger has judged the update. Then it
 * waits, as application messages do, for the recipient's verdict from {@link
 * StateInfoRevalidation}.
 *
 * <p>Each peer has its own queue, and the queues of all channels share a budget. The peer with the
 * most waiting bytes loses its newest message. Owned by {@link GossipChannel}.
 */
final class ChannelOutbox implements Clearance, MemoryBudget.Holder {

  /** The approximate memory that a waiting message needs in addition to its content. */
  private static final int OVERHEAD_BYTES = 256;

  private record Held(
      long bytes,
      BooleanSupplier waits,
      Predicate<Now> isLate,
      Consumer<Now> send,
      Runnable onDrop) {}

  private final ChannelSession session;
  private final StateInfoRevalidation verdicts;
  private final LongPredicate isShared;
  private final MemoryBudget budget;

  /** The messages that are waiting for each peer, oldest first. No queue is empty. */
  private final Map<PkiId, List<Held>> held = new LinkedHashMap<>();

  ChannelOutbox(
      ChannelSession session,
      StateInfoRevalidation verdicts,
      LongPredicate isShared,
      MemoryBudget budget) {
    this.session = session;
    this.verdicts = verdicts;
    this.isShared = isShared;
    this.budget = budget;
  }

  @Override
  public boolean isWithheld(PkiId peer, long number) {
    return mustWait(peer, number) || verdicts.isExcluded(peer);
  }

  private boolean mustWait(PkiId peer, long number) {
    return !isShared.test(number) || verdicts.isAwaited(peer, number);
  }

  @Override
  public List<PkiId> excluded() {
    return verdicts.excludedOfOwnOrg();
  }

  @Override
  public void sendLater(PkiId peer, long number, int bytes, Consumer<Now> send, Now now) {
    hold(peer, new Held(bytes, () -> mustWait(peer, number), _ -> false, send, () -> {}), now);
  }

  /** See {@link ChannelState#sendIfCleared}. */
  void send(PkiId peer, int bytes, Duration timeout, Consumer<Now> send, Runnable onDrop, Now now) {
    if (!verdicts.isAwaited(peer) && !verdicts.isExcluded(peer)) {
      send.accept(now);
      return;
    }
    if (timeout.isPositive()) {
      session.services().timers().schedule(timeout, ChannelTimer.Kind.END_WAIT_FOR_VERDICT);
    }
    Predicate<Now> isLate = at -> timeout.isPositive() && at.hasPassed(timeout, now.elapsedNanos());
    hold(peer, new Held(bytes, () -> verdicts.isAwaited(peer), isLate, send, onDrop), now);
  }

  private void hold(PkiId peer, Held message, Now now) {
    dispatch(peer, message, now);
    budget.enforce(now);
  }

  /** Sends or drops the messages that no longer have to wait. */
  void release(Now now) {
    List.copyOf(held.keySet()).forEach(peer -> release(peer, now));
  }

  /** Like {@link #release(Now)}, for one peer. */
  void release(PkiId peer, Now now) {
    for (Held message : requireNonNullElse(held.remove(peer), List.<Held>of())) {
      budget.charge(this, peer, -OVERHEAD_BYTES - message.bytes());
      dispatch(peer, message, now);
    }
  }

  /** Drops, queues or sends a message. */
  private void dispatch(PkiId peer, Held message, Now now) {
    if (!verdicts.isMember(peer) || message.isLate().test(now)) {
      session.rejections().add(Rejection.NOT_ELIGIBLE, peer, "not verified after an update");
      message.onDrop().run();
    } else if (message.waits().getAsBoolean()) {
      held.computeIfAbsent(peer, _ -> new ArrayList<>()).add(message);
      budget.charge(this, peer, OVERHEAD_BYTES + message.bytes());
    } else {
      message.send().accept(now);
    }
  }

  @Override
  public void evict(PkiId peer, Now now) {
    Held dropped = requireNonNull(held.get(peer)).removeLast();
    held.values().removeIf(List::isEmpty);
    budget.charge(this, peer, -OVERHEAD_BYTES - dropped.bytes());
    String detail = "too many messages are waiting for a configuration update";
    session
        .rejections()
        .drop(GossipEvent.Queue.PUSH_BUFFER, Rejection.LANE_FULL, peer.toString(), detail);
    dropped.onDrop().run();
  }

  /** Returns whether any message is waiting for its recipient's verdict. */
  boolean awaitsVerdict() {
    return held.keySet().stream().anyMatch(verdicts::isAwaited);
  }
}
