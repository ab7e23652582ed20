// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.util.BitSet;
import java.util.List;

/**
 * Decides when the source of a block resends the parts that a member reports as missing, and blames
 * the relays that have failed to forward those parts.
 *
 * <p>A {@link Deal} is the distribution of one block in parts. Deals are numbered in the order in
 * which they start, and that number is the deal's <em>turn</em>. A higher turn thus means a block
 * that was started later.
 *
 * <p>Resending parts takes bandwidth from later blocks, and the parts are usually just late. The
 * source therefore counts as busy while a later block is waiting to start, or is in flight and has
 * not reached half of the members. A deal defers a member's first request while the source is busy.
 *
 * @param window the deals that are in flight, that is, started but not yet delivered to half of the
 *     members or considered stuck
 * @param relays the selector of relays, which suspends a relay that is blamed
 * @param rejections where a blamed relay is reported
 */
record Repairs(DealWindow window, RelaySelector relays, Rejections rejections) {

  /**
   * Passes a member's request for missing parts to its deal, which answers or defers it.
   *
   * @param isBlockWaiting whether another block is waiting to start
   */
  void request(Deal deal, PkiId member, BitSet missing, boolean isBlockWaiting, Now now) {
    boolean isBusy = isBlockWaiting || deal.turn() < newestIncompleteTurn();
    deal.repair(member, missing, isBusy, relay -> blame(relay, deal), now);
  }

  /**
   * Answers the requests that were deferred for later blocks, if no such block still needs the
   * bandwidth. Called only while no block is waiting to start.
   */
  void resendDeferred(List<Deal> deals) {
    long newest = newestIncompleteTurn();
    deals.stream().filter(deal -> deal.turn() >= newest).forEach(Deal::resendDeferred);
  }

  /**
   * Returns the highest turn of a block in flight that most members lack, or 0 if there is none.
   */
  private long newestIncompleteTurn() {
    return window
        .deals()
        .filter(deal -> !deal.hasReachedHalf())
        .mapToLong(Deal::turn)
        .max()
        .orElse(0);
  }

  private void blame(PkiId relay, Deal deal) {
    relays.failed(relay, deal.turn(), window.size());
    rejections.add(Rejection.PARTS_NOT_RELAYED, relay, deal.manifest().block());
  }
}
