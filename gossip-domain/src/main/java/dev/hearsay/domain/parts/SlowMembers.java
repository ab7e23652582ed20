// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.PkiId;
import java.util.List;

/**
 * Determines how far each member trails the {@link DealWindow}. A member that is far behind gets no
 * parts of new blocks, and fetches those blocks at its own pace.
 *
 * <p>With the default limits, a member is far behind if it holds more than 8 MiB, or trails the
 * window by more than 32 MiB or 64 blocks.
 */
final class SlowMembers {

  /**
   * A backlog may fill half of the space for kept deals, which leaves room for blocks in flight.
   */
  private static final int BACKLOGS_PER_BUFFER = 2;

  /** Held blocks take the member's own memory, which may be much smaller than this node assumes. */
  private static final int HELD_BACKLOGS_PER_BUFFER = 8;

  private final RetainedDeals retained;
  private final DealWindow window;
  private final long bufferBytes;

  SlowMembers(RetainedDeals retained, DealWindow window, long bufferBytes) {
    this.retained = retained;
    this.window = window;
    this.bufferBytes = bufferBytes;
  }

  /** Returns the deals that a member has no room for, or lacks although they left the window. */
  List<Deal> backlogOf(PkiId member) {
    return retained.all().stream()
        .filter(deal -> deal.isHeldBy(member) || (!window.contains(deal) && deal.awaits(member)))
        .toList();
  }

  /** Returns whether a member trails by more than the one block that may just be late. */
  boolean isBehind(PkiId member) {
    return backlogOf(member).size() > 1;
  }

  /**
   * Returns whether a member must get no further parts. Otherwise, it would have to drop blocks
   * that it has already received, and they would be sent to it twice. See {@code
   * RecoveryScenario.SLOW_FOLLOWER} and {@code RecoveryScenario.ONE_SLOW_DISK}.
   */
  boolean isFarBehind(PkiId member) {
    List<Deal> backlog = backlogOf(member);
    List<Deal> held = backlog.stream().filter(deal -> deal.isHeldBy(member)).toList();
    return backlog.size() > RetainedDeals.MAX_KEPT / BACKLOGS_PER_BUFFER
        || Deal.exceed(backlog, bufferBytes / BACKLOGS_PER_BUFFER)
        || Deal.exceed(held, bufferBytes / HELD_BACKLOGS_PER_BUFFER);
  }
}
