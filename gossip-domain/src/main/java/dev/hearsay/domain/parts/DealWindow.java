// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.util.ArrayList;
import java.util.List;

/**
 * The blocks that this node has started to distribute in parts, and the flow control that
 * determines when the next block can start.
 *
 * <p>A block is in flight until half of the members have acknowledged it, so a minority of slow or
 * dead members does not hold up the others. As in TCP, the acknowledgments of a later block count
 * for the blocks before it, whose own acknowledgments may have been lost. After that, a block is
 * kept for a while so that slower members can complete it. A member that is {@linkplain
 * #isFarBehind far behind} gets no parts of new blocks, and fetches those blocks at its own pace.
 *
 * <p>With the default limits, a member is far behind if it holds more than 8 MiB, or trails the
 * window by more than 32 MiB or 64 blocks. This command shows the window filling a long, fast link:
 *
 * <pre>
 * ./hearsay simulate --orgs 1 --nodes 8 --uplink 1000 --block-size 1MB --latency 30ms..50ms \
 *     --blocks 100 --warmup-blocks 1 --load 50%
 * </pre>
 */
final class DealWindow {

  /**
   * The limit on blocks in flight, and also on blocks kept for repairs. A member remembers this
   * many finished blocks, and accepts more announcements than the window and the queue hold
   * together.
   */
  private static final int MAX_BLOCKS = 128;

  private static final int GAPS_KEPT = 3;

  private static final class Started {
    private final Deal deal;
    private final Layout layout;
    private final long turn;
    private final WindowSizer.Start start;
    private boolean isInFlight = true;

    /** The last time that the block was in flight, or had parts to send. */
    private long activeNanos;

    Started(Deal deal, long turn, WindowSizer.Start start) {
      this.deal = deal;
      this.layout = deal.manifest().layout();
      this.turn = turn;
      this.start = start;
    }
  }

  private final PartServices services;
  private final long maxBytes;
  private final RelaySelector relaySelector = new RelaySelector();
  private final WindowSizer sizer = new WindowSizer();
  private final List<Started> started = new ArrayList<>();

  /** The last time that any part was sent or any block was acknowledged. */
  private long progressNanos;

  /**
   * Creates an empty window.
   *
   * @param maxBytes the total size of the parts that a member can buffer
   */
  DealWindow(PartServices services, long maxBytes) {
    this.services = services;
    this.maxBytes = maxBytes;
  }

  boolean hasRoomFor(int size, Now now) {
    List<Started> inFlight = inFlight();
    long bytes = size + bytesOf(inFlight);
    return inFlight.isEmpty()
        || (inFlight.size() < MAX_BLOCKS
            && bytes <= maxBytes / 2
            && sizer.allows(inFlight.size() + 1, bytes, now));
  }

  /** Returns the layout that suits the members and the measured speed of the links. */
  Layout layoutFor(int size, int members) {
    int maxPartBytes =
        services.peers().acceptLargeParts() ? Layout.MAX_PART_BYTES : Layout.COMPATIBLE_PART_BYTES;
    return Layout.of(size, members).merged(sizer.timeFor(size), maxPartBytes);
  }

  private List<Started> inFlight() {
    return started.stream().filter(each -> each.isInFlight).toList();
  }

  private static long bytesOf(List<Started> blocks) {
    return blocks.stream().mapToLong(each -> each.layout.size()).sum();
  }

  /** Starts dealing a block to one or more members. */
  void start(Deal.Prepared block, List<Reachable> members, Now now) {
    services.peers().members().stream()
        .map(Reachable::pkiId)
        .filter(member -> backlogOf(member).size() > 1)
        .forEach(relaySelector::keepSuspended);
    Deal deal = new Deal(services, block, members, relaySelector.next(members), now);
    List<Started> ahead = inFlight();
    long bytes = block.whole().length() + bytesOf(ahead);
    started.add(new Started(deal, relaySelector.turn(), sizer.start(ahead.size() + 1, bytes, now)));
    services.reportCopies(deal.manifest().number(), 1);
    progressNanos = now.elapsedNanos();
    advance(now);
  }

  /**
   * Handles an acknowledgment or a request for missing parts.
   *
   * @param isBlockWaiting whether another block is waiting to enter the window
   */
  void receive(Status status, PkiId member, boolean isBlockWaiting, Now now) {
    for (Started each : find(status.number(), status.root())) {
      if (status.missing().isEmpty()) {
        acknowledge(each, member, /* isHeld= */ false, now);
      } else {
        boolean isBusy = isBlockWaiting || each.turn < newestIncompleteTurn();
        each.deal.repair(member, status.missing(), isBusy, relay -> relayFailed(relay, each), now);
      }
    }
    if (!isBlockWaiting) {
      long newest = newestIncompleteTurn();
      started.stream()
          .filter(each -> each.turn >= newest)
          .forEach(each -> each.deal.resendDeferred());
    }
  }

  /** Returns the turn of the newest block in flight that most members still lack, or else 0. */
  private long newestIncompleteTurn() {
    return inFlight().stream()
        .filter(each -> !each.deal.hasReachedHalf())
        .mapToLong(each -> each.turn)
        .max()
        .orElse(0);
  }

  void receive(Held held, PkiId member, Now now) {
    find(held.number(), held.root())
        .forEach(each -> acknowledge(each, member, /* isHeld= */ true, now));
  }

  private List<Started> find(long number, Bytes root) {
    return started.stream()
        .filter(each -> each.deal.manifest().number() == number)
        .filter(each -> each.deal.manifest().root().equals(root))
        .toList();
  }

  /** Records an acknowledgment, which also shows that the member is working through its backlog. */
  private void acknowledge(Started block, PkiId member, boolean isHeld, Now now) {
    if (block.deal.acknowledge(member, isHeld)) {
      progressNanos = now.elapsedNanos();
    }
    backlogOf(member).stream()
        .filter(later -> later.turn > block.turn)
        .forEach(later -> later.activeNanos = now.elapsedNanos());
  }

  /** Returns the blocks that a member has no room for, or lacks although they left the window. */
  private List<Started> backlogOf(PkiId member) {
    return started.stream()
        .filter(
            each -> each.deal.isHeldBy(member) || (!each.isInFlight && each.deal.awaits(member)))
        .toList();
  }

  /**
   * Returns whether a member would have to drop blocks if it fell further behind. That is the case
   * if its backlog fills half of this node's space for kept blocks. Held blocks have a lower limit,
   * because they take the member's memory, which may be much smaller. Needed by {@code
   * SLOW_FOLLOWER} and {@code ONE_SLOW_DISK}.
   */
  boolean isFarBehind(PkiId member) {
    List<Started> backlog = backlogOf(member);
    List<Started> held = backlog.stream().filter(each -> each.deal.isHeldBy(member)).toList();
    return backlog.size() > MAX_BLOCKS / 2
        || exceed(backlog, maxBytes / 2)
        || exceed(held, maxBytes / 8);
  }

  /** A single block exceeds no limit, however large it is. */
  private static boolean exceed(List<Started> blocks, long bytes) {
    return blocks.size() > 1 && bytesOf(blocks) > bytes;
  }

  /** Stops waiting for a member's acknowledgments. If it is alive, it fetches what it lacks. */
  void disconnected(PkiId member) {
    started.forEach(each -> each.deal.disconnected(member));
  }

  private void relayFailed(PkiId relay, Started block) {
    relaySelector.failed(relay, block.turn, inFlight().size());
    services.rejections().add(Rejection.PARTS_NOT_RELAYED, relay, block.deal.manifest().block());
  }

  /**
   * Sends as many parts as the send queues have room for, starting with the oldest block, and
   * retires finished blocks.
   */
  void advance(Now now) {
    long deliveredTurn =
        started.stream()
            .filter(each -> each.deal.hasReachedHalf())
            .mapToLong(each -> each.turn)
            .max()
            .orElse(0);
    for (Started each : started) {
      boolean hasSent = each.deal.send(now);
      if (hasSent || each.isInFlight || each.deal.hasUnsentParts()) {
        each.activeNanos = now.elapsedNanos();
      }
      if (hasSent) {
        progressNanos = now.elapsedNanos();
      }
      if (each.isInFlight && each.turn <= deliveredTurn) {
        sizer.delivered(each.start, each.layout.size(), now);
      }
      each.isInFlight &= each.turn > deliveredTurn && !isStuck(each.layout, now);
    }
    started.removeIf(each ->
        each.deal.hasReachedAll()
            || now.hasPassed(each.layout.longestGap().multipliedBy(GAPS_KEPT), each.activeNanos));
    dropExcess();
  }

  /**
   * Returns whether progress has stalled. If most members never answer, the window advances anyway,
   * so that the remaining members still receive blocks.
   */
  private boolean isStuck(Layout layout, Now now) {
    return now.hasPassed(
        layout.longestGap().plus(SlowLink.timeFor(layout.size() / 4)), progressNanos);
  }

  private void dropExcess() {
    List<Started> kept =
        new ArrayList<>(started.stream().filter(each -> !each.isInFlight).toList());
    while (kept.size() > MAX_BLOCKS || (kept.size() > 1 && bytesOf(kept) > maxBytes)) {
      started.remove(kept.removeFirst());
    }
  }

  /** Returns whether a block is in flight, and the member has yet to acknowledge it. */
  boolean awaits(PkiId member, long number) {
    return inFlight().stream()
        .anyMatch(each -> each.deal.manifest().number() == number && each.deal.awaits(member));
  }

  boolean isInFlight(long number) {
    return started.stream()
        .anyMatch(each -> each.isInFlight && each.deal.manifest().number() == number);
  }

  /**
   * Drops the oldest block in flight or the oldest kept block, and returns whether there was one.
   */
  boolean dropOldest(boolean inFlight) {
    return started.stream()
        .filter(each -> each.isInFlight == inFlight)
        .findFirst()
        .map(started::remove)
        .isPresent();
  }

  long bytes() {
    return bytesOf(started);
  }

  boolean isEmpty() {
    return started.isEmpty();
  }

  void clear() {
    started.clear();
  }
}
