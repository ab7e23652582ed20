// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockRange;
import java.util.Optional;

/** Passes the stored blocks of a log to its consumer. One thread at a time uses it. */
final class LogReader {
  private final LogWriter log;
  private final BlockConsumer consumer;
  private final GapPolicy gaps;
  private final CallWatch watch;

  LogReader(LogWriter log, BlockConsumer consumer, GapPolicy gaps, CallWatch watch) {
    this.log = log;
    this.consumer = consumer;
    this.gaps = gaps;
    this.watch = watch;
  }

  /** Returns whether {@link #passNext} has something to pass on. Thread-safe. */
  boolean hasNext() {
    return isBelow(log.position(), log.height()) || log.afterSkippableGap().isPresent();
  }

  /**
   * Passes on the next block or gap, and returns false if there is none yet.
   *
   * @throws Exception if the consumer or the store has failed; the next call tries again
   */
  boolean passNext() throws Exception {
    long number = log.position();
    boolean isStored = isBelow(number, log.height());
    Optional<Long> next = isStored ? Optional.of(number + 1) : log.afterSkippableGap();
    if (next.isEmpty()) {
      return false;
    }
    watch.begin();
    try {
      if (isStored) {
        consumer.accept(number, log.read(number).orElseThrow(LogReader::notStored));
      } else {
        gaps.reportSkipped(new BlockRange(number, next.get()));
      }
    } finally {
      watch.end();
      Thread.interrupted(); // An interrupt that the application has left is not for the next call.
    }
    log.advanceTo(next.get());
    return true;
  }

  private static IllegalStateException notStored() {
    return new IllegalStateException(
        "the store does not have the block; restore it, or name a later block with"
            + " GapPolicy.startAt");
  }
}
