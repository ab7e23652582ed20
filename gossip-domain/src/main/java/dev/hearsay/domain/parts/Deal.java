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
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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

    /** The parts that the member has reported as missing. */
    private final BitSet reported = new BitSet();

    /** The reported parts that were resent to the member or to another relay. */
    private final BitSet resent = new BitSet();

    private boolean isDeferred;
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
  private final long turn;
  private final Map<PkiId, Recipient> recipients = new LinkedHashMap<>();
  private final List<Recipient> relays;
  private final Set<PkiId> acknowledged = new HashSet<>();

  /** The members in {@link #acknowledged} that have no room for the block yet. */
  private final Set<PkiId> holding = new HashSet<>();

  /** The members that the relays would forward parts to, although they are not recipients. */
  private final Set<PkiId> leftOut = new LinkedHashSet<>();

  /** The number of members in {@link #acknowledged} that disconnected instead of acknowledging. */
  private int gone;

  /** For each part, the number of members that have reported it as missing. */
  private final int[] witnesses;

  private final BitSet dealtAgain = new BitSet();

  private int nextSubstitute;

  /**
   * Assigns the parts to relays. Nothing is sent until {@link #send} is called.
   *
   * @param turn the position of this deal among all deals of the channel
   * @param relays a non-empty subset of the members
   */
  Deal(
      PartServices services,
      Prepared block,
      long turn,
      List<Reachable> members,
      List<Reachable> relays,
      Now now) {
    this.services = services;
    this.block = block;
    this.turn = turn;
    this.layout = block.announcement().manifest().layout();
    members.forEach(member -> recipients.put(member.pkiId(), new Recipient(member, now)));
    if (services.peers().acceptFlowControl()) {
      services.recipientsOf(manifest()).forEach(member -> leftOut.add(member.pkiId()));
      // A relay may not have seen the update that excludes these peers.
      leftOut.addAll(services.peers().clearance().excluded());
      leftOut.removeAll(recipients.keySet());
    }
    this.relays = relays.stream().map(r -> requireNonNull(recipients.get(r.pkiId()))).toList();
    this.witnesses = new int[layout.parts()];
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

  Layout layout() {
    return layout;
  }

  long turn() {
    return turn;
  }

  /** Returns the total size of the deals' blocks. */
  static long bytesOf(Collection<Deal> deals) {
    return deals.stream().mapToLong(deal -> deal.layout.size()).sum();
  }

  /** Returns whether the deals exceed a size. A single block exceeds none, however large it is. */
  static boolean exceed(Collection<Deal> deals, long bytes) {
    return deals.size() > 1 && bytesOf(deals) > bytes;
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

  boolean hasUnsentParts() {
    return recipients.values().stream().anyMatch(to -> !to.outbox.isEmpty());
  }

  private Part partFor(Outgoing outgoing) {
    int index = outgoing.index();
    Bytes bytes = layout.cut(block.whole(), index);
    Bytes proof = block.tree().proofOf(index);
    return new Part(block.announcement(), index, bytes, proof, outgoing.isDealt(), leftOut);
  }

  // ---- acknowledgments

  /**
   * Records that a member does not need any more parts, and returns whether this is the member's
   * first acknowledgment.
   *
   * @param isHeld whether the member has no room for the block yet
   */
  boolean acknowledge(PkiId member, boolean isHeld) {
    if (isHeld && recipients.containsKey(member)) {
      holding.add(member);
    } else {
      holding.remove(member);
    }
    return recipients.containsKey(member) && acknowledged.add(member);
  }

  /** Excludes a member from the quorum, so that the others set the pace. */
  void disconnected(PkiId member) {
    gone += acknowledge(member, /* isHeld= */ false) ? 1 : 0;
  }

  /** Returns whether a member is a recipient that has not acknowledged the block yet. */
  boolean awaits(PkiId member) {
    return recipients.containsKey(member) && !acknowledged.contains(member);
  }

  boolean isHeldBy(PkiId member) {
    return holding.contains(member);
  }

  boolean hasReachedHalf() {
    return 2 * (acknowledged.size() - gone) >= recipients.size() - gone;
  }

  boolean hasReachedAll() {
    return acknowledged.size() == recipients.size() && holding.isEmpty();
  }

  // ---- repair

  /**
   * Handles a member's request for missing parts, unless this node still has unsent parts for that
   * member. The request counts against the relays of those parts.
   *
   * <p>The parts are usually just late, and resending them takes time from later blocks. While
   * there are later blocks, a member's first request is therefore deferred. Answering it would add
   * traffic just when the network is overloaded. See {@code RecoveryScenario.OVERLOAD}.
   *
   * @param isBusy whether this node is also distributing a later block
   * @param onFailedRelay called once for each relay that failed to forward most of its share
   */
  void repair(
      PkiId member, BitSet missing, boolean isBusy, Consumer<PkiId> onFailedRelay, Now now) {
    Recipient requester = recipients.get(member);
    if (requester == null
        || !requester.outbox.isEmpty()
        || !now.hasPassed(MIN_REQUEST_GAP, requester.requestedNanos)) {
      return;
    }
    requester.requestedNanos = now.elapsedNanos();
    BitSet wanted = missing.get(0, layout.parts());
    boolean isFirstRequest = requester.reported.isEmpty();
    if (!hasReachedHalf()) {
      countWitness(requester, wanted, onFailedRelay);
    }
    requester.reported.or(wanted);
    requester.isDeferred = isFirstRequest && isBusy;
    if (!requester.isDeferred) {
      resend(wanted, requester);
    }
  }

  /**
   * Answers the deferred requests, unless the parts have since proved to be just late. Otherwise,
   * the members would wait for their next request, although the source is idle. See {@code
   * RecoveryScenario.FROZEN_LEADER}.
   */
  void resendDeferred() {
    for (Recipient requester : recipients.values()) {
      if (requester.isDeferred && awaits(requester.member.pkiId()) && !hasReachedHalf()) {
        resend(requester.reported, requester);
      }
      requester.isDeferred = false;
    }
  }

  private void countWitness(Recipient witness, BitSet missing, Consumer<PkiId> onFailedRelay) {
    for (int index = missing.nextSetBit(0); index >= 0; index = missing.nextSetBit(index + 1)) {
      if (!witness.reported.get(index) && ++witnesses[index] == WITNESSES) {
        blame(relayOf(index), onFailedRelay);
      }
    }
  }

  private void resend(BitSet wanted, Recipient requester) {
    List<Recipient> substitutes = substitutesFor(wanted);
    for (int index = wanted.nextSetBit(0); index >= 0; index = wanted.nextSetBit(index + 1)) {
      if (requester.resent.get(index) || hasReachedHalf()) {
        sendDirectly(index, requester);
      } else if (!dealtAgain.get(index)) {
        dealAgain(index, substitutes);
      }
    }
    requester.resent.or(wanted);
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
    dealtAgain.set(index);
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
