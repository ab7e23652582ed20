// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Chooses the relays for each block. A relay that fails is suspended for the next two blocks. Each
 * time the relay fails again right after a suspension, the next suspension is four times as long. A
 * suspension does not end while the relay is still behind. A suspended relay is not given a share
 * to forward, but still receives all parts.
 *
 * <p>These lengths apply if two blocks are in flight. With more blocks in flight, a failure delays
 * more blocks, so the suspension and the probation are longer in proportion.
 */
final class RelaySelector {

  private static final int MAX_MEMBERS = 1_024;
  private static final int FIRST_SUSPENSION = 2;
  private static final int MAX_SUSPENSION = 128;

  /**
   * The length of the probation after a suspension, in blocks. A failure during probation counts as
   * a repeat failure.
   */
  private static final int PROBATION = 2;

  /** A suspension up to and including turn {@code last}, and its length before scaling. */
  private record Suspension(int length, long last) {}

  private final Map<PkiId, Suspension> suspensions = BoundedCollections.map(MAX_MEMBERS);
  private long turn;

  /**
   * Returns the number of blocks dealt so far. This number identifies the latest call to {@link
   * #next}.
   */
  long turn() {
    return turn;
  }

  /**
   * Returns the relays for the next block. Suspensions are ignored if most members have failed,
   * because the cause must then lie elsewhere.
   */
  List<Reachable> next(List<Reachable> members) {
    turn++;
    List<Reachable> working = members.stream().filter(m -> !isSuspended(m.pkiId(), turn)).toList();
    List<Reachable> relays =
        new ArrayList<>(2 * working.size() < members.size() ? members : working);
    Collections.rotate(
        relays, (int) Long.remainderUnsigned(BlockNumbers.scatter(turn), relays.size()));
    return relays;
  }

  /**
   * Extends a relay's suspension to the next block if it is about to end. Called for a relay that
   * is still behind, and would therefore fail again.
   */
  void keepSuspended(PkiId relay) {
    Suspension suspension = suspensions.get(relay);
    if (suspension != null && suspension.last() == turn) {
      suspensions.put(relay, new Suspension(suspension.length(), turn + 1));
    }
  }

  private boolean isSuspended(PkiId relay, long atTurn) {
    Suspension suspension = suspensions.get(relay);
    return suspension != null && atTurn <= suspension.last();
  }

  /**
   * Records that a relay did not forward its share of the block dealt in {@code failedTurn}.
   *
   * @param inFlight the number of blocks in flight
   */
  void failed(PkiId relay, long failedTurn, int inFlight) {
    if (!isSuspended(relay, failedTurn)) {
      long scale = Math.max(1, Math.ceilDiv(inFlight, 2));
      Suspension before = suspensions.get(relay);
      int length =
          before != null && failedTurn <= before.last() + PROBATION * scale
              ? Math.min(4 * before.length(), MAX_SUSPENSION)
              : FIRST_SUSPENSION;
      suspensions.put(relay, new Suspension(length, turn + length * scale));
    }
  }
}
