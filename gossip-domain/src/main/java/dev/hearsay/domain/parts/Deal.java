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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One block that this node is dealing: sends each relay its share, and repairs what members miss.
 *
 * <p>If one member misses a part, it gets the part directly. If a second member misses it too, the
 * relay has probably failed, and answering everyone would cost the source almost another copy of
 * the block. So the part is dealt again, to another relay. A member that still misses it gets it
 * directly.
 */
final class Deal {

  /** Requests that arrive closer together have waited in a queue, and say nothing new. */
  private static final Duration MIN_REQUEST_GAP = Duration.ofMillis(50);

  private record Outgoing(int index, boolean isDealt) {}

  private static final class Recipient {
    private final Reachable member;

    /** The parts that wait for room in the member's send queue. */
    private final Deque<Outgoing> outbox = new ArrayDeque<>();

    private final BitSet requested = new BitSet();
    private long requestedNanos;
    private int repairs;

    /** How many parts that it should have relayed were missed by others. */
    private int failures;

    private boolean hasAcknowledged;

    Recipient(Reachable member, Now now) {
      this.member = member;
      this.requestedNanos = now.elapsedNanos();
    }
  }

  private final PartServices services;
  private final Announcement announcement;
  private final Layout layout;
  private final Bytes whole;
  private final MerkleTree tree;
  private final Map<PkiId, Recipient> recipients = new LinkedHashMap<>();
  private final List<Recipient> relays;
  private final int[] requesters;
  private int acknowledgements;
  private int redeals;

  /**
   * Assigns the parts. Nothing is sent before {@link #send}.
   *
   * @param relays some of the members, at least one
   */
  Deal(
      PartServices services,
      Announcement announcement,
      Bytes whole,
      MerkleTree tree,
      List<Reachable> members,
      List<Reachable> relays,
      Now now) {
    this.services = services;
    this.announcement = announcement;
    this.layout = announcement.manifest().layout();
    this.whole = whole;
    this.tree = tree;
    members.forEach(member -> recipients.put(member.pkiId(), new Recipient(member, now)));
    this.relays = relays.stream().map(r -> requireNonNull(recipients.get(r.pkiId()))).toList();
    this.requesters = new int[layout.parts()];
    for (int index = 0; index < layout.parts(); index++) {
      relayOf(index).outbox.add(new Outgoing(index, true));
    }
  }

  /** If members have dropped out since the announcement, the others divide their shares. */
  private Recipient relayOf(int index) {
    int share = layout.shareOf(index);
    int round = index / layout.shares();
    return relays.get(share < relays.size() ? share : (share + round) % relays.size());
  }

  Manifest manifest() {
    return announcement.manifest();
  }

  /** Sends as many parts as the send queues have room for. */
  void send(Now now) {
    for (Recipient to : recipients.values()) {
      while (!to.outbox.isEmpty() && services.messenger().hasRoomForBlocks(to.member.pkiId())) {
        Outgoing next = to.outbox.remove();
        Bytes bytes = layout.cut(whole, next.index());
        Bytes proof = tree.proofOf(next.index());
        Part part = new Part(announcement, next.index(), bytes, proof, next.isDealt());
        services.send(to.member, services.codec().encode(part), now);
      }
    }
  }

  // ---- acknowledgements

  /** A member needs no more parts. */
  void acknowledge(PkiId member) {
    Recipient recipient = recipients.get(member);
    if (recipient != null && !recipient.hasAcknowledged) {
      recipient.hasAcknowledged = true;
      acknowledgements++;
    }
  }

  boolean hasReachedHalf() {
    return 2 * acknowledgements >= recipients.size();
  }

  boolean hasReachedAll() {
    return acknowledgements == recipients.size();
  }

  // ---- repair

  /**
   * Schedules the parts that a member misses. A member gets at most one extra copy of the block.
   *
   * @return the relays of which it now turns out that they have not forwarded most of their share
   */
  List<PkiId> repair(PkiId member, BitSet missing, Now now) {
    Recipient requester = recipients.get(member);
    if (requester == null || !now.hasPassed(MIN_REQUEST_GAP, requester.requestedNanos)) {
      return List.of();
    }
    requester.requestedNanos = now.elapsedNanos();
    BitSet wanted = missing.get(0, layout.parts());
    requester.outbox.forEach(unsent -> wanted.clear(unsent.index()));
    List<Recipient> substitutes = substitutesFor(wanted);
    List<PkiId> failed = new ArrayList<>();
    for (int index = wanted.nextSetBit(0); index >= 0; index = wanted.nextSetBit(index + 1)) {
      boolean isRepeated = requester.requested.get(index);
      requester.requested.set(index);
      int requests = isRepeated ? 0 : ++requesters[index];
      if (requests == 2) {
        substitutes.get(redeals++ % substitutes.size()).outbox.add(new Outgoing(index, true));
        Recipient relay = relayOf(index);
        if (++relay.failures == layout.rounds() / 2 + 1) {
          failed.add(relay.member.pkiId());
        }
      } else if (requests < 2 && requester.repairs++ < layout.parts()) {
        requester.outbox.add(new Outgoing(index, false));
      }
    }
    return failed;
  }

  /** The relays that are not responsible for a missing part; all relays if few of them are left. */
  private List<Recipient> substitutesFor(BitSet missing) {
    List<Recipient> others = new ArrayList<>(relays);
    for (int index = missing.nextSetBit(0); index >= 0; index = missing.nextSetBit(index + 1)) {
      others.remove(relayOf(index));
    }
    return 4 * others.size() > relays.size() ? others : relays;
  }
}
