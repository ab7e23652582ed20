// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One block that this node is dealing, that is, distributing in parts. This class sends each relay
 * its share of the parts and resends missing parts.
 *
 * <p>If a relay fails, every member is missing that relay's share. Resending the share to each
 * member would cost the source almost another full copy of the block. A missing part is therefore
 * sent to a different relay, which forwards it. The source sends the part directly to a member only
 * if using another relay did not help, or if most members already have the block.
 */
final class Deal {

  /**
   * The minimum interval between a member's requests. A request that arrives sooner is ignored,
   * because the member's requests must have been held up in a queue.
   */
  private static final Duration MIN_REQUEST_GAP = Duration.ofMillis(50);

  /**
   * The number of members that must request a part before its relay is blamed, so that a single
   * member cannot frame a relay.
   */
  private static final int WITNESSES = 2;

  /** A block whose manifest has been signed. */
  record Prepared(Announcement announcement, Bytes whole, MerkleTree tree) {}

  private record Outgoing(int index, boolean isDealt) {}

  private static final class Recipient {
    private final Reachable member;

    /** The parts waiting for room in the member's send queue. */
    private final Deque<Outgoing> outbox = new ArrayDeque<>();

    private final BitSet requested = new BitSet();
    private long requestedNanos;
    private int sentDirectly;

    /** The number of parts in this member's share that did not reach the other members. */
    private int notRelayed;

    Recipient(Reachable member, Now now) {
      this.member = member;
      this.requestedNanos = now.elapsedNanos();
    }
  }

  private final PartServices services;
  private final Prepared block;
  private final Layout layout;
  private final Map<PkiId, Recipient> recipients = new LinkedHashMap<>();
  private final List<Recipient> relays;
  private final Set<PkiId> acknowledged = new HashSet<>();

  /** The number of members in {@link #acknowledged} that disconnected instead of acknowledging. */
  private int gone;

  /** For each part, the number of members that have requested it. */
  private final int[] requesters;

  private int nextSubstitute;

  /**
   * Assigns the parts to relays. Nothing is sent until {@link #send} is called.
   *
   * @param relays a non-empty subset of the members
   */
  Deal(
      PartServices services,
      Prepared block,
      List<Reachable> members,
      List<Reachable> relays,
      Now now) {
    this.services = services;
    this.block = block;
    this.layout = block.announcement().manifest().layout();
    members.forEach(member -> recipients.put(member.pkiId(), new Recipient(member, now)));
    this.relays = relays.stream().map(r -> requireNonNull(recipients.get(r.pkiId()))).toList();
    this.requesters = new int[layout.parts()];
    for (int index = 0; index < layout.parts(); index++) {
      relayOf(index).outbox.add(new Outgoing(index, true));
    }
  }

  /**
   * Returns the relay for a part. If there are more shares than relays, the extra shares are spread
   * across all relays.
   */
  private Recipient relayOf(int index) {
    int share = layout.shareOf(index);
    int round = index / layout.shares();
    return relays.get(share < relays.size() ? share : (share + round) % relays.size());
  }

  Manifest manifest() {
    return block.announcement().manifest();
  }

  /** Sends as many parts as the send queues have room for, and returns whether any were sent. */
  boolean send(Now now) {
    boolean hasSent = false;
    for (Recipient to : recipients.values()) {
      while (!to.outbox.isEmpty() && services.messenger().hasRoomForBlocks(to.member.pkiId())) {
        services.send(to.member, services.codec().encode(partFor(to.outbox.remove())), now);
        hasSent = true;
      }
    }
    return hasSent;
  }

  private Part partFor(Outgoing outgoing) {
    int index = outgoing.index();
    Bytes bytes = layout.cut(block.whole(), index);
    return new Part(
        block.announcement(), index, bytes, block.tree().proofOf(index), outgoing.isDealt());
  }

  // ---- acknowledgments

  /**
   * Records that a member does not need any more parts, and returns whether this is the member's
   * first acknowledgment.
   */
  boolean acknowledge(PkiId member) {
    return recipients.containsKey(member) && acknowledged.add(member);
  }

  /** Excludes a member from the quorum, so that the others set the pace. */
  void disconnected(PkiId member) {
    gone += acknowledge(member) ? 1 : 0;
  }

  boolean isAcknowledgedBy(PkiId member) {
    return acknowledged.contains(member);
  }

  boolean hasReachedHalf() {
    return 2 * (acknowledged.size() - gone) >= recipients.size() - gone;
  }

  boolean hasReachedAll() {
    return acknowledged.size() == recipients.size();
  }

  // ---- repair

  /**
   * Schedules retransmission of the parts that a member is missing, unless this node still has
   * unsent parts for that member.
   *
   * @param onFailedRelay called once for each relay that failed to forward most of its share
   */
  void repair(PkiId member, BitSet missing, Consumer<PkiId> onFailedRelay, Now now) {
    Recipient requester = recipients.get(member);
    if (requester == null
        || !requester.outbox.isEmpty()
        || !now.hasPassed(MIN_REQUEST_GAP, requester.requestedNanos)) {
      return;
    }
    requester.requestedNanos = now.elapsedNanos();
    BitSet wanted = missing.get(0, layout.parts());
    List<Recipient> substitutes = substitutesFor(wanted);
    for (int index = wanted.nextSetBit(0); index >= 0; index = wanted.nextSetBit(index + 1)) {
      if (requester.requested.get(index) || hasReachedHalf()) {
        sendDirectly(index, requester);
        continue;
      }
      requester.requested.set(index);
      requesters[index]++;
      if (requesters[index] == 1) {
        dealAgain(index, substitutes);
      } else if (requesters[index] == WITNESSES) {
        blame(relayOf(index), onFailedRelay);
      }
    }
  }

  /**
   * Queues a part to be sent directly to a member. The parts that a member receives this way add up
   * to at most one extra copy of the block.
   */
  private void sendDirectly(int index, Recipient to) {
    if (to.sentDirectly < layout.parts()) {
      to.sentDirectly++;
      to.outbox.add(new Outgoing(index, false));
    }
  }

  private void dealAgain(int index, List<Recipient> substitutes) {
    substitutes.get(nextSubstitute % substitutes.size()).outbox.add(new Outgoing(index, true));
    nextSubstitute++;
  }

  private void blame(Recipient relay, Consumer<PkiId> onFailedRelay) {
    relay.notRelayed++;
    if (relay.notRelayed == layout.rounds() / 2 + 1) {
      onFailedRelay.accept(relay.member.pkiId());
    }
  }

  /**
   * Returns the relays that are not responsible for any missing part, or all relays if there are
   * too few such relays.
   */
  private List<Recipient> substitutesFor(BitSet missing) {
    List<Recipient> others = new ArrayList<>(relays);
    for (int index = missing.nextSetBit(0); index >= 0; index = missing.nextSetBit(index + 1)) {
      others.remove(relayOf(index));
    }
    return 4 * others.size() > relays.size() ? others : relays;
  }
}
