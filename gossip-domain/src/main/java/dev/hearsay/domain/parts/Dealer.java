// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.Fill;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The source's side: decides when each block is dealt.
 *
 * <pre>
 *   queued → announced → in flight → acknowledged by half → forgotten
 * </pre>
 *
 * <ul>
 *   <li><b>Flow control.</b> Only a window of blocks is in flight. Above the capacity of the
 *       network, blocks wait here, where they slow the publisher down, and no queue overflows.
 *   <li><b>Several sources.</b> A block waits while another source is spreading it. If two announce
 *       it at the same time, the lower PKI-ID deals.
 * </ul>
 */
final class Dealer {

  private static final int MAX_QUEUED = 256;
  private static final int MAX_REMEMBERED = 64;

  /** The window has two blocks, or more if they are too small to fill a long link. */
  private static final int WINDOW_BYTES = 2 << 20;

  private static final int MAX_WINDOW_BLOCKS = MAX_REMEMBERED / 2;

  /** How long the announcement of another source may take to arrive. */
  private static final Duration CONTEST = Duration.ofMillis(150);

  /** A block that is not in flight yet. */
  private static final class Queued {
    private final SignedMessage block;
    private final long number;
    private final PkiId from;
    private final Layout layout;
    private final int members;
    private final Set<PkiId> acknowledged = new HashSet<>();
    private @Nullable Announced announced;

    Queued(SignedMessage block, long number, PkiId from, int members) {
      this.block = block;
      this.number = number;
      this.from = from;
      this.layout = Layout.of(block.envelope().payload().length(), members);
      this.members = members;
    }
  }

  private record Announced(Announcement announcement, MerkleTree tree, long atNanos) {}

  private record Started(Deal deal, long turn, long atNanos) {

    int size() {
      return deal.manifest().layout().size();
    }

    /** If most members never answer, the window moves on at four times the rate of a slow link. */
    boolean isInFlight(Now now) {
      return !deal.hasReachedHalf() && !now.hasPassed(timeout(), atNanos);
    }

    boolean mayNeedRepair(Now now) {
      return !deal.hasReachedAll() && !now.hasPassed(timeout().multipliedBy(4), atNanos);
    }

    private Duration timeout() {
      return deal.manifest().layout().longestPause().plus(SlowLink.timeFor(size() / 4));
    }
  }

  private final PartServices services;
  private final Assembler assembler;
  private final long maxBytes;
  private final BiConsumer<OutgoingBlock, Now> pushWhole;
  private final Map<Long, Queued> queue = new LinkedHashMap<>();
  private final List<Started> started = new ArrayList<>();
  private final RelayChoice relayChoice = new RelayChoice();
  private boolean isSigning;

  /** Whether a source with a lower PKI-ID may announce the next block too. */
  private boolean isContested = true;

  /** A block and the peer that pushed it. */
  record OutgoingBlock(SignedMessage message, long number, PkiId from) {}

  /**
   * A dealer without blocks.
   *
   * @param maxBytes how many bytes of parts a member buffers
   * @param pushWhole takes a block whose manifest cannot be signed
   */
  Dealer(
      PartServices services,
      Assembler assembler,
      long maxBytes,
      BiConsumer<OutgoingBlock, Now> pushWhole) {
    this.services = services;
    this.assembler = assembler;
    this.maxBytes = maxBytes;
    this.pushWhole = pushWhole;
  }

  // ---- inputs

  /** Queues a block. If the queue is full, the block is dropped and members have to fetch it. */
  void add(OutgoingBlock block, int members, Now now) {
    if (isDealing(block.number(), now)) {
      return;
    }
    long bytes = queue.values().stream().mapToLong(queued -> queued.layout.size()).sum();
    if (queue.size() < MAX_QUEUED && bytes < 4 * maxBytes) {
      queue.put(block.number(), new Queued(block.message(), block.number(), block.from(), members));
    } else {
      String detail = "too many blocks wait to be split";
      services
          .rejections()
          .drop(GossipEvent.Queue.PUSH_BUFFER, Rejection.LANE_FULL, "push", detail);
    }
  }

  /** Another source has announced a block. */
  void announcedBy(PkiId source) {
    isContested |= source.compareTo(services.peers().self()) < 0;
  }

  /** Another source has spread a valid block, so this node does not need to. */
  void spreadByOther(long number) {
    queue.remove(number);
  }

  void receive(Status status, PkiId member, Now now) {
    Queued queued = queue.get(status.number());
    if (queued != null && queued.announced != null && status.missing().isEmpty()) {
      queued.acknowledged.add(member);
    }
    for (Started each : started) {
      Manifest manifest = each.deal().manifest();
      if (manifest.number() == status.number() && manifest.root().equals(status.root())) {
        if (status.missing().isEmpty()) {
          each.deal().acknowledge(member);
        } else {
          each.deal().repair(member, status.missing(), now).forEach(r -> relayFailed(r, each));
        }
      }
    }
  }

  private void relayFailed(PkiId relay, Started in) {
    relayChoice.failed(relay, in.turn());
    services.rejections().add(Rejection.PARTS_NOT_RELAYED, relay, in.deal().manifest().block());
  }

  void stop() {
    queue.clear();
    started.clear();
  }

  // ---- progress

  /** Does everything that is possible now. */
  void advance(Now now) {
    if (isIdle()) {
      return;
    }
    announceNext(now);
    while (startNext(now)) {
      forgetOld(now);
    }
    forgetOld(now);
    started.forEach(each -> each.deal().send(now));
  }

  /** Signs one manifest at a time, so that heartbeats do not wait behind many signatures. */
  private void announceNext(Now now) {
    if (!isSigning) {
      queue.values().stream()
          .filter(queued -> queued.announced == null && !yields(queued, now))
          .findFirst()
          .ifPresent(this::sign);
    }
  }

  private void sign(Queued queued) {
    Bytes whole = queued.block.envelope().payload();
    Layout layout = queued.layout;
    MerkleTree tree =
        new MerkleTree(
            IntStream.range(0, layout.parts()).mapToObj(i -> layout.cut(whole, i)).toList());
    Manifest manifest = new Manifest(queued.number, services.peers().self(), tree.root(), layout);
    isSigning = true;
    services
        .peers()
        .sign(
            services.codec().draft(manifest),
            (signed, now) -> announce(queued, new Announcement(manifest, signed), tree, now),
            (detail, now) -> giveUp(queued, detail, now));
  }

  private void announce(Queued queued, Announcement announcement, MerkleTree tree, Now now) {
    isSigning = false;
    if (queue.containsKey(queued.number)) {
      queued.announced = new Announced(announcement, tree, now.elapsedNanos());
      services
          .peers()
          .members()
          .forEach(member -> services.send(member, announcement.signed(), now));
    }
    advance(now);
  }

  private void giveUp(Queued queued, String detail, Now now) {
    isSigning = false;
    services.metrics().on(new GossipEvent.SigningFailed(detail));
    if (queue.remove(queued.number, queued)) {
      pushWhole.accept(new OutgoingBlock(queued.block, queued.number, queued.from), now);
    }
  }

  /** Whether another source takes precedence. A much larger block cannot be the same block. */
  private boolean yields(Queued queued, Now now) {
    return assembler
        .reliableAssembliesOf(queued.number, now)
        .filter(other -> other.manifest().layout().size() / 2 <= queued.layout.size())
        .anyMatch(other ->
            queued.announced == null
                || other.hasParts()
                || other.manifest().source().compareTo(services.peers().self()) < 0);
  }

  private boolean startNext(Now now) {
    Queued next = queue.isEmpty() ? null : queue.values().iterator().next();
    if (next == null
        || next.announced == null
        || (isContested && !now.hasPassed(CONTEST, next.announced.atNanos()))
        || !fitsIntoWindow(next.layout.size(), now)
        || yields(next, now)) {
      return false;
    }
    queue.remove(next.number);
    isContested = false;
    start(next, next.announced, now);
    return true;
  }

  private boolean fitsIntoWindow(int size, Now now) {
    List<Started> inFlight = started.stream().filter(each -> each.isInFlight(now)).toList();
    long bytes = size + inFlight.stream().mapToLong(Started::size).sum();
    return inFlight.isEmpty()
        || (inFlight.size() < MAX_WINDOW_BLOCKS
            && bytes <= maxBytes / 2
            && (inFlight.size() == 1 || bytes <= WINDOW_BYTES));
  }

  /** A member that has acknowledged the announcement has the block already, and is left out. */
  private void start(Queued queued, Announced announced, Now now) {
    List<Reachable> members =
        services.peers().members().stream()
            .filter(member -> !queued.acknowledged.contains(member.pkiId()))
            .toList();
    if (!members.isEmpty()) {
      Bytes whole = queued.block.envelope().payload();
      List<Reachable> relays = relayChoice.next(members);
      Deal deal =
          new Deal(
              services, announced.announcement(), whole, announced.tree(), members, relays, now);
      started.add(new Started(deal, relayChoice.turn(), now.elapsedNanos()));
      services.reportCopies(queued.number, 1);
    }
  }

  private void forgetOld(Now now) {
    started.removeIf(each -> !each.mayNeedRepair(now));
    long excess = started.stream().mapToLong(Started::size).sum() - maxBytes;
    Iterator<Started> oldestFirst = started.iterator();
    while ((excess > 0 || started.size() > MAX_REMEMBERED) && oldestFirst.hasNext()) {
      Started each = oldestFirst.next();
      if (!each.isInFlight(now)) {
        oldestFirst.remove();
        excess -= each.size();
      }
    }
  }

  // ---- queries

  boolean isIdle() {
    return queue.isEmpty() && started.isEmpty();
  }

  boolean isQueued(long number) {
    return queue.containsKey(number);
  }

  /** Whether a block is queued or in flight. */
  boolean isDealing(long number, Now now) {
    return isQueued(number)
        || started.stream()
            .anyMatch(each -> each.deal().manifest().number() == number && each.isInFlight(now));
  }

  /** The bytes of the queued blocks, counted once for each member. */
  long backlogBytes() {
    return queue.values().stream()
        .mapToLong(each -> (long) each.layout.size() * each.members)
        .sum();
  }

  Fill fill() {
    return new Fill("blocks to be split", queue.size(), MAX_QUEUED);
  }
}
