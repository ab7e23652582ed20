// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockRange;
import java.util.Optional;

/**
 * Passes the stored blocks of a log to its consumer, one per call. Confined to the log's thread.
 */
final class LogReader {
  private final LogWriter log;
  private final BlockConsumer consumer;
  private final GapPolicy gaps;

  LogReader(LogWriter log, BlockConsumer consumer, GapPolicy gaps) {
    this.log = log;
    this.consumer = consumer;
    this.gaps = gaps;
  }

  /**
   * Passes on the next block or gap, and returns false if there is none yet.
   *
   * @throws Exception if the consumer or the store has failed; the next call tries again
   */
  boolean passNext() throws Exception {
    long number = log.position();
    if (isBelow(number, log.height())) {
      consumer.accept(number, log.read(number).orElseThrow(LogReader::notStored));
      moveTo(number + 1);
      return true;
    }
    Optional<Long> afterGap = log.afterSkippableGap();
    if (afterGap.isPresent()) {
      gaps.reportSkipped(new BlockRange(number, afterGap.get()));
      moveTo(afterGap.get());
    }
    return afterGap.isPresent();
  }

  private void moveTo(long number) {
    Thread.interrupted(); // An interrupt that the application has left would close a FileChannel.
    log.advanceTo(number);
  }

  private static IllegalStateException notStored() {
    return new IllegalStateException(
        "the store does not have the block; restore it, or name a later block with"
            + " GapPolicy.startAt");
  }
}
