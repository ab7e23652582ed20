// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.pull.PullTimer;

/** The timers used to manage a channel's blocks. */
@InternalApi
public sealed interface BlockTimer {

  /** A pull timer. */
  record Pull(PullTimer timer) implements BlockTimer {}

  /** The timer for blocks that are sent in parts. */
  record Parts(BlockParts.Tick tick) implements BlockTimer {}

  /**
   * Triggers the removal of expired blocks from the store, as well as a check for a persistent gap.
   */
  record Sweep() implements BlockTimer {}

  /** Fires when the response to a range request is overdue. */
  record StateResponseOverdue(long nonce) implements BlockTimer {}

  /** Fires when an unresponsive peer can be asked for a range of blocks again. */
  record TransferPauseOver() implements BlockTimer {}

  /** Fires when a gap is old enough for its blocks to be pulled. */
  record GapDue() implements BlockTimer {}

  /**
   * Fires when no new block has arrived for a while, so that the newest blocks can be advertised to
   * peers.
   */
  record DigestDue() implements BlockTimer {}

  /** Fires when the push of an expected block, or a lazy push response, may be overdue. */
  record RequestDue() implements BlockTimer {}
}
