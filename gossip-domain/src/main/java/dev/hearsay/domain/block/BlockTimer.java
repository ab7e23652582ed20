// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.pull.PullTimer;

/** The timers used to manage a channel's blocks. */
@InternalApi
public sealed interface BlockTimer {

  /** A pull timer. */
  record Pull(PullTimer timer) implements BlockTimer {}

  /** A timer of the channel's {@code BlockExtension}, which alone knows what the name means. */
  record OfExtension(String name) implements BlockTimer {}

  /**
   * Triggers the removal of expired blocks from the store, as well as a check for a persistent gap.
   */
  record Sweep() implements BlockTimer {}

  /** Fires when the response to a range request is overdue. */
  record StateResponseOverdue(long nonce) implements BlockTimer {}

  /** Fires when a peer that was unresponsive or denied a block can be asked again. */
  record TransferPauseOver() implements BlockTimer {}

  /** Fires when a gap is old enough for its blocks to be pulled. */
  record GapDue() implements BlockTimer {}
}
