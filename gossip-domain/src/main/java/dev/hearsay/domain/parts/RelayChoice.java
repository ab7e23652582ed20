// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.Recent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Chooses the relays for each block. A relay that has failed gets no share of the next two blocks,
 * and of four times as many each time it fails again right away. It still receives all parts.
 */
final class RelayChoice {

  private static final int MAX_MEMBERS = 1_024;
  private static final int FIRST_PAUSE = 2;
  private static final int LONGEST_PAUSE = 128;

  /** A failure in one of so many blocks after a pause continues the earlier failure. */
  private static final int PROBATION = 2;

  /** A relay gets no share of {@code length} blocks, up to and including the turn {@code last}. */
  private record Pause(int length, long last) {}

  private final Map<PkiId, Pause> pauses = Recent.map(MAX_MEMBERS);
  private long turn;

  /** Counts the blocks that were dealt; identifies the result of the last {@link #next}. */
  long turn() {
    return turn;
  }

  /** The relays for the next block. If most members have failed, the cause is elsewhere. */
  List<Reachable> next(List<Reachable> members) {
    turn++;
    List<Reachable> working = members.stream().filter(m -> !isPaused(m.pkiId(), turn)).toList();
    List<Reachable> relays =
        new ArrayList<>(2 * working.size() < members.size() ? members : working);
    Collections.rotate(
        relays, (int) Long.remainderUnsigned(BlockNumbers.scatter(turn), relays.size()));
    return relays;
  }

  private boolean isPaused(PkiId relay, long atTurn) {
    Pause pause = pauses.get(relay);
    return pause != null && atTurn <= pause.last();
  }

  /** A relay has not forwarded its share of the block that was dealt in {@code failedTurn}. */
  void failed(PkiId relay, long failedTurn) {
    if (!isPaused(relay, failedTurn)) {
      Pause before = pauses.get(relay);
      int length =
          before != null && failedTurn <= before.last() + PROBATION
              ? Math.min(4 * before.length(), LONGEST_PAUSE)
              : FIRST_PAUSE;
      pauses.put(relay, new Pause(length, turn + length));
    }
  }
}
