// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.util.BitSet;
import java.util.List;

/**
 * Decides when the members' requests for missing parts are answered, and blames the relays that
 * have failed to forward those parts. Resending parts takes bandwidth from later blocks, so a
 * {@link Deal} may defer a request while this node is busy with such blocks.
 */
record Repairs(DealWindow window, RelaySelector relays, Rejections rejections) {

  /**
   * Handles a member's request for missing parts.
   *
   * @param isBlockWaiting whether another block is waiting to enter the window
   */
  void request(Deal deal, PkiId member, BitSet missing, boolean isBlockWaiting, Now now) {
    boolean isBusy = isBlockWaiting || deal.turn() < newestIncompleteTurn();
    deal.repair(member, missing, isBusy, relay -> blame(relay, deal), now);
  }

  /** Answers the deferred requests of those deals that no later block in flight competes with. */
  void resendDeferred(List<Deal> deals) {
    long newest = newestIncompleteTurn();
    deals.stream().filter(deal -> deal.turn() >= newest).forEach(Deal::resendDeferred);
  }

  /** Returns the turn of the newest block in flight that most members still lack, or else 0. */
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
