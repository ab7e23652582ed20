// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.time.Now;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the parts that this node relays, as fast as each member reads them. The source keeps pace
 * with the faster half of the members, so a slower member can fall behind by more than its send
 * queue holds. Its parts then wait here, and count toward its share of the node's memory for parts.
 */
final class Forwarder implements MemoryBudget.Holder {

  private record Waiting(Reachable member, SignedMessage part, int bytes) {}

  private final PartServices services;
  private final MemoryBudget budget;

  /** The parts that are waiting for each member, oldest first. No queue is empty. */
  private final Map<PkiId, Deque<Waiting>> waiting = new LinkedHashMap<>();

  Forwarder(PartServices services, MemoryBudget budget) {
    this.services = services;
    this.budget = budget;
  }

  /** Sends a part now or later. The caller must enforce the budget afterward. */
  void forward(Part part, List<Reachable> members, Now now) {
    SignedMessage encoded = services.codec().encode(part);
    int bytes = part.bytes().length() + part.announcement().signed().weight();
    Clearance clearance = services.peers().clearance();
    long number = part.announcement().manifest().number();
    for (Reachable member : members) {
      if (clearance.isWithheld(member.pkiId(), number)) {
        clearance.sendLater(
            member.pkiId(), number, bytes, at -> services.send(member, encoded, at), now);
        continue;
      }
      waiting
          .computeIfAbsent(member.pkiId(), first -> new ArrayDeque<>())
          .add(new Waiting(member, encoded, bytes));
      budget.charge(this, member.pkiId(), bytes);
    }
    advance(now);
  }

  /** Sends as many parts as the send queues have room for. */
  void advance(Now now) {
    waiting.values().forEach(queue -> send(queue, now));
    waiting.values().removeIf(Deque::isEmpty);
  }

  private void send(Deque<Waiting> queue, Now now) {
    while (!queue.isEmpty()
        && services.messenger().hasRoomForBlocks(queue.getFirst().member().pkiId())) {
      Waiting next = queue.removeFirst();
      budget.charge(this, next.member().pkiId(), -next.bytes());
      services.send(next.member(), next.part(), now);
    }
  }

  /** Drops the member's newest part. */
  @Override
  public void evict(PkiId member, Now now) {
    Waiting dropped = requireNonNull(waiting.get(member)).removeLast();
    waiting.values().removeIf(Deque::isEmpty);
    budget.charge(this, member, -dropped.bytes());
    services
        .rejections()
        .drop(
            GossipEvent.Queue.BLOCK_LANE,
            Rejection.LANE_FULL,
            member.toString(),
            "too many parts are waiting to be forwarded");
  }

  boolean isIdle() {
    return waiting.isEmpty();
  }

  void stop() {
    waiting.clear();
    budget.release(this);
  }
}
