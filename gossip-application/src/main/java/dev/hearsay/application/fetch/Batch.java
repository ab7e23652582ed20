// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.application.fetch.BatchResult.Outcome;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The unverified blocks of one range from one source. Sources send blocks in ascending order, which
 * is the opposite of the order in which they can be backfilled. A batch therefore holds each block
 * until its {@link FetchTarget} needs it.
 */
public final class Batch {

  /** The memory limit if the heap is large. */
  public static final long MAX_BYTES = 16 << 20;

  private final FetchTarget target;
  private final BlockRange range;
  private final String source;
  private final GossipMetrics metrics;
  private final Map<Long, Bytes> waiting = new HashMap<>();

  /**
   * The size at which a batch whose blocks are much larger than expected is abandoned. The largest
   * block does not count, because it would take the longest to fetch again.
   */
  private long maxBytes;

  private long waitingBytes;
  private long largestBytes;
  private volatile long room;
  private long stored;
  private long storedBytes;
  private boolean isAbandoned;
  private String rejection = "";

  Batch(FetchTarget target, BlockRange range, long maxBytes, String source, GossipMetrics metrics) {
    this.target = target;
    this.range = range;
    this.source = source;
    this.metrics = metrics;
    this.maxBytes = maxBytes;
    this.room = maxBytes;
  }

  public BlockRange range() {
    return range;
  }

  /** Adds the blocks of one response, and passes all blocks that are now in order to the target. */
  public void add(List<Payload> blocks) {
    for (Payload next : blocks) {
      if (!contains(next.number())) {
        reject(Rejection.UNEXPECTED_ELEMENT, next.number(), "it was not requested");
      } else if (!isOver() && waiting.putIfAbsent(next.number(), next.block()) == null) {
        waitingBytes += next.block().length();
        largestBytes = Math.max(largestBytes, next.block().length());
        drain();
      }
    }
    room = maxBytes - Math.max(0, waitingBytes - largestBytes);
    if (room < 0) {
      abandon();
    }
  }

  /** Returns how many more bytes this batch can hold. Thread-safe. */
  long room() {
    return room;
  }

  /** Discards the waiting blocks and all later blocks, through no fault of the source. */
  void abandon() {
    isAbandoned = true;
    waiting.clear();
    waitingBytes = 0;
  }

  /** Returns the number of the missing block that other blocks in this batch are waiting for. */
  OptionalLong gap() {
    return waiting.isEmpty() || isOver() ? OptionalLong.empty() : target.next();
  }

  private void drain() {
    // Another thread may advance the ledger, so the target is asked only once per block.
    for (OptionalLong next = target.next(); isWaiting(next); next = target.next()) {
      long number = next.getAsLong();
      Bytes block = Objects.requireNonNull(waiting.remove(number));
      waitingBytes -= block.length();
      switch (target.accept(number, block, source)) {
        case FetchTarget.Verdict.Stored() -> {
          stored++;
          storedBytes += block.length();
        }
        case FetchTarget.Verdict.Dropped() -> abandon();

        case FetchTarget.Verdict.Rejected(Rejection reason, String detail) ->
            reject(reason, number, detail);
      }
    }
  }

  private boolean isWaiting(OptionalLong number) {
    return !isAbandoned
        && !isRejected()
        && number.isPresent()
        && waiting.containsKey(number.getAsLong());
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
  public boolean isOver() {
    OptionalLong next = target.next();
    return isAbandoned || isRejected() || next.isEmpty() || !contains(next.getAsLong());
  }

  public boolean isRejected() {
    return !rejection.isEmpty();
  }

  /** Returns whether every block in the range was stored. */
  boolean isComplete() {
    return stored == range.to() - range.from();
  }

  /** Returns whether the source has sent a block that was needed, and no invalid block. */
  public boolean isUseful() {
    return !isRejected() && (stored > 0 || isOver());
  }

  /** Returns the average size of the stored blocks, or 0 if there are none. */
  long averageBytes() {
    return stored == 0 ? 0 : storedBytes / stored;
  }

  /**
   * Discards the waiting blocks and returns the result.
   *
   * @param failure the outcome if the source has not sent the block that is needed next
   * @param reason the explanation to give in that case
   */
  public BatchResult finish(Outcome failure, String reason) {
    maxBytes = 0; // Late responses have no memory reserved for them.
    room = 0;
    waiting.clear();
    waitingBytes = 0;
    if (isRejected()) {
      return new BatchResult(source, Outcome.INVALID, "it sent an invalid " + rejection);
    }
    return isUseful()
        ? new BatchResult(source, Outcome.USEFUL, "")
        : new BatchResult(source, failure, reason);
  }
}
