// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends the parts of the blocks that the {@link Dealer} has started, and handles the members'
 * responses. Each decision along the way has its own class:
 *
 * <ul>
 *   <li>{@link DealWindow}: whether another block can start.
 *   <li>{@link RelaySelector}: which members relay it.
 *   <li>{@link Repairs}: when missing parts are resent, and which relay is to blame.
 *   <li>{@link SlowMembers}: which members are too far behind to get new blocks.
 *   <li>{@link RetainedDeals}: how long a block is kept for slow members.
 * </ul>
 */
final class StartedDeals {

  private final PartServices services;
  private final RelaySelector relays = new RelaySelector();
  private final DealWindow window;
  private final RetainedDeals retained;
  private final SlowMembers slowMembers;
  private final Repairs repairs;

  /** Creates an instance for members that can buffer {@code bufferBytes} of parts. */
  StartedDeals(PartServices services, long bufferBytes) {
    this.services = services;
    this.window = new DealWindow(bufferBytes);
    this.retained = new RetainedDeals(window, bufferBytes);
    this.slowMembers = new SlowMembers(retained, window, bufferBytes);
    this.repairs = new Repairs(window, relays, services.rejections());
  }

  // ---- sending

  /** Starts dealing a block to one or more members. */
  void start(Deal.Prepared block, List<Reachable> members, Now now) {
    services.peers().members().stream()
        .map(Reachable::pkiId)
        .filter(slowMembers::isBehind)
        .forEach(relays::keepSuspended);
    List<Reachable> chosen = relays.next(members);
    Deal deal = new Deal(services, block, relays.turn(), members, chosen, now);
    retained.markActive(deal, now);
    window.add(deal, now);
    services.reportCopies(deal.manifest().number(), 1);
    advance(now);
  }

  /** Sends as many parts as the send queues have room for, starting with the oldest block. */
  void advance(Now now) {
    List<Deal> deals = retained.all();
    long deliveredTurn =
        deals.stream().filter(Deal::hasReachedHalf).mapToLong(Deal::turn).max().orElse(0);
    for (Deal deal : deals) {
      send(deal, now);
      window.slidePast(deal, deliveredTurn, now);
    }
    retained.dropUnneeded(now);
  }

  private void send(Deal deal, Now now) {
    boolean hasSent = deal.send(now);
    if (hasSent) {
      window.recordProgress(now);
    }
    if (hasSent || window.contains(deal) || deal.hasUnsentParts()) {
      retained.markActive(deal, now);
    }
  }

  // ---- responses

  /**
   * Handles an acknowledgment or a request for missing parts.
   *
   * @param isBlockWaiting whether another block is waiting to enter the window
   */
  void receive(Status status, PkiId member, boolean isBlockWaiting, Now now) {
    for (Deal deal : find(status.number(), status.root())) {
      if (status.missing().isEmpty()) {
        acknowledge(deal, member, /* isHeld= */ false, now);
      } else {
        repairs.request(deal, member, status.missing(), isBlockWaiting, now);
      }
    }
    if (!isBlockWaiting) {
      repairs.resendDeferred(retained.all());
    }
  }

  void receive(Held held, PkiId member, Now now) {
    find(held.number(), held.root())
        .forEach(deal -> acknowledge(deal, member, /* isHeld= */ true, now));
  }

  private List<Deal> find(long number, Bytes root) {
    return retained.all().stream()
        .filter(deal -> deal.manifest().number() == number && deal.manifest().root().equals(root))
        .toList();
  }

  /**
   * Records an acknowledgment. It shows that the member is working through its backlog, so the
   * later blocks in that backlog must not be dropped as idle.
   */
  private void acknowledge(Deal deal, PkiId member, boolean isHeld, Now now) {
    if (deal.acknowledge(member, isHeld)) {
      window.recordProgress(now);
    }
    slowMembers.backlogOf(member).stream()
        .filter(later -> later.turn() > deal.turn())
        .forEach(later -> retained.markActive(later, now));
  }

  /** Stops waiting for a member's acknowledgments. If it is alive, it fetches what it lacks. */
  void disconnected(PkiId member) {
    retained.all().forEach(deal -> deal.disconnected(member));
  }

  // ---- for the dealer

  boolean hasRoomFor(int size, Now now) {
    return window.hasRoomFor(size, now);
  }

  boolean isFarBehind(PkiId member) {
    return slowMembers.isFarBehind(member);
  }

  /** Returns the layout that suits the members and the measured speed of the links. */
  Layout layoutFor(int size, int members) {
    int maxPartBytes =
        services.peers().acceptLargeParts() ? Layout.MAX_PART_BYTES : Layout.COMPATIBLE_PART_BYTES;
    return Layout.of(size, members).merged(window.timeFor(size), maxPartBytes);
  }

  /** Returns a block's deals that are in flight. */
  Stream<Deal> inFlight(long number) {
    return window.deals().filter(deal -> deal.manifest().number() == number);
  }

  /** See {@link RetainedDeals#dropOldest}. */
  boolean dropOldest(boolean inFlight) {
    return retained.dropOldest(inFlight);
  }

  long bytes() {
    return Deal.bytesOf(retained.all());
  }

  boolean isEmpty() {
    return retained.isEmpty();
  }

  void clear() {
    retained.all().forEach(retained::drop);
  }
}
