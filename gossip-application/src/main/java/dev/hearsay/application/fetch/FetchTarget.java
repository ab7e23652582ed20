// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.OptionalLong;

/** A ledger that needs consecutive blocks, in one direction. Block numbers are unsigned. */
public interface FetchTarget {

  /** Returns whether blocks are needed. Called before each batch. */
  boolean prepare();

  /** Returns the number of the block that is needed next, or empty if none is needed. */
  OptionalLong next();

  /** Returns up to {@code count} blocks that are needed. One end of the range is {@link #next}. */
  BlockRange range(long count);

  /** Called repeatedly while a large block of the current batch is making progress. */
  default void arriving() {}

  /**
   * Verifies and stores the block that is needed next.
   *
   * @param source the peer or orderer that sent the block
   */
  Verdict accept(long number, Bytes block, String source);

  /**
   * Receives the result of a batch.
   *
   * @return the delay before the next batch
   */
  Duration finished(BatchResult result);

  /** What happened to a block. */
  sealed interface Verdict {

    /** The block is valid and was stored. */
    record Stored() implements Verdict {}

    /** The block was not stored, through no fault of its source. */
    record Dropped() implements Verdict {}

    /** The block is invalid. */
    record Rejected(Rejection reason, String detail) implements Verdict {}
  }
}
