// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.pull.PullTimer;

/** The timers of the blocks of a channel. */
@InternalApi
public sealed interface BlockTimer {

  /** A timer of the pull. */
  record Pull(PullTimer timer) implements BlockTimer {}

  /** The timer of blocks that travel in parts. */
  record Parts(BlockParts.Tick tick) implements BlockTimer {}

  /** Old blocks are removed from the store, and a gap that has not moved is noticed. */
  record Sweep() implements BlockTimer {}

  /** There was no response to a request for a range of blocks in time. */
  record StateResponseOverdue(long nonce) implements BlockTimer {}

  /** A peer that did not answer can be asked for a range of blocks again. */
  record TransferPauseOver() implements BlockTimer {}

  /** A gap is old enough to be pulled. */
  record GapDue() implements BlockTimer {}

  /** If no new block comes any more, others are told of the last ones. */
  record DigestDue() implements BlockTimer {}

  /** The push of an expected block, or the answer to a question, may be overdue. */
  record QuestionDue() implements BlockTimer {}
}
