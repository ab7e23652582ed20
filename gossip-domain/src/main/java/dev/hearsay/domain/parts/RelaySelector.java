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
 * Chooses the relays for each block. A relay that has failed gets no share of the next two blocks,
 * and of four times as many each time it fails again right away. It still receives all parts.
 */
final class RelaySelector {

  private static final int MAX_MEMBERS = 1_024;
  private static final int FIRST_SUSPENSION = 2;
  private static final int MAX_SUSPENSION = 128;

  /** A failure in one of this many blocks after a suspension continues the earlier failure. */
  private static final int PROBATION = 2;

  /** A relay gets no share of {@code length} blocks, up to and including the turn {@code last}. */
  private record Suspension(int length, long last) {}

  private final Map<PkiId, Suspension> suspensions = BoundedCollections.map(MAX_MEMBERS);
  private long turn;

  /** Counts the blocks that were dealt; identifies the result of the last {@link #next}. */
  long turn() {
    return turn;
  }

  /** The relays for the next block. If most members have failed, the cause is elsewhere. */
  List<Reachable> next(List<Reachable> members) {
    turn++;
    List<Reachable> working = members.stream().filter(m -> !isSuspended(m.pkiId(), turn)).toList();
    List<Reachable> relays =
        new ArrayList<>(2 * working.size() < members.size() ? members : working);
    Collections.rotate(
        relays, (int) Long.remainderUnsigned(BlockNumbers.scatter(turn), relays.size()));
    return relays;
  }

  private boolean isSuspended(PkiId relay, long atTurn) {
    Suspension suspension = suspensions.get(relay);
    return suspension != null && atTurn <= suspension.last();
  }

  /** A relay has not forwarded its share of the block that was dealt in {@code failedTurn}. */
  void failed(PkiId relay, long failedTurn) {
    if (!isSuspended(relay, failedTurn)) {
      Suspension before = suspensions.get(relay);
      int length =
          before != null && failedTurn <= before.last() + PROBATION
              ? Math.min(4 * before.length(), MAX_SUSPENSION)
              : FIRST_SUSPENSION;
      suspensions.put(relay, new Suspension(length, turn + length));
    }
  }
}
