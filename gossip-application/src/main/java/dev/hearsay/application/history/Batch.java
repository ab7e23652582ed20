// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The unverified blocks of one range from one source. Sources send blocks in ascending order, which
 * is the opposite of the order in which they can be backfilled. A batch therefore holds each block
 * until its {@link FetchTarget} needs it.
 */
final class Batch {

  /** The memory limit. A batch exceeds it only if the blocks are much larger than expected. */
  static final long MAX_BYTES = 16 << 20;

  private final FetchTarget target;
  private final BlockRange range;
  private final String source;
  private final GossipMetrics metrics;
  private final NavigableMap<Long, Bytes> waiting = new TreeMap<>(BlockNumbers.ORDER);
  private long waitingBytes;
  private long received;
  private long receivedBytes;
  private long stored;
  private boolean isDropped;
  private String rejection = "";

  Batch(FetchTarget target, BlockRange range, String source, GossipMetrics metrics) {
    this.target = target;
    this.range = range;
    this.source = source;
    this.metrics = metrics;
  }

  BlockRange range() {
    return range;
  }

  /** Adds a block, and passes all blocks that are now in order to the target. */
  void add(long number, Bytes block) {
    if (!contains(number)) {
      reject(Rejection.UNEXPECTED_ELEMENT, number, "it was not requested");
    } else if (!isOver() && waiting.putIfAbsent(number, block) == null) {
      received++;
      receivedBytes += block.length();
      waitingBytes += block.length();
      drain();
      dropExcess();
    }
  }

  private void drain() {
    while (!isOver() && waiting.containsKey(target.next().orElseThrow())) {
      long number = target.next().orElseThrow();
      switch (target.accept(number, remove(number))) {
        case FetchTarget.Verdict.Stored() -> stored++;
        case FetchTarget.Verdict.Dropped() -> isDropped = true;
        case FetchTarget.Verdict.Rejected(Rejection reason, String detail) ->
            reject(reason, number, detail);
      }
    }
  }

  /** Drops the blocks that would be needed last. */
  private void dropExcess() {
    while (waitingBytes > MAX_BYTES) {
      boolean isBackward = BlockNumbers.isBelow(waiting.firstKey(), target.next().orElse(0));
      remove(isBackward ? waiting.firstKey() : waiting.lastKey());
    }
  }

  private Bytes remove(long number) {
    Bytes block = Objects.requireNonNull(waiting.remove(number));
    waitingBytes -= block.length();
    return block;
  }

  private void reject(Rejection reason, long number, String detail) {
    if (rejection.isEmpty()) {
      rejection = "block %s: %s".formatted(Long.toUnsignedString(number), detail);
      metrics.on(new GossipEvent.Rejected(reason, source, rejection));
    }
  }

  private boolean contains(long number) {
    return BlockNumbers.isBelow(number - range.from(), range.to() - range.from());
  }

  /** Returns whether further blocks would be of no use. */
  boolean isOver() {
    OptionalLong next = target.next();
    return isDropped || isRejected() || next.isEmpty() || !contains(next.getAsLong());
  }

  boolean isRejected() {
    return !rejection.isEmpty();
  }

  /** Returns whether every block in the range was stored. */
  boolean isComplete() {
    return stored == range.to() - range.from();
  }

  /** Returns whether the source has sent a block that was needed, and no invalid block. */
  boolean isUseful() {
    return !isRejected() && (stored > 0 || isOver());
  }

  /** Returns the average size of the blocks received so far, or 0 if there are none. */
  long averageBytes() {
    return received == 0 ? 0 : receivedBytes / received;
  }

  /**
   * Discards the waiting blocks and returns the result.
   *
   * @param reason the explanation to give if the source has not sent the block that is needed next
   */
  BatchResult finish(String reason) {
    waiting.clear();
    waitingBytes = 0;
    if (isUseful()) {
      return new BatchResult(source, "");
    }
    return new BatchResult(source, isRejected() ? "it sent an invalid " + rejection : reason);
  }
}
