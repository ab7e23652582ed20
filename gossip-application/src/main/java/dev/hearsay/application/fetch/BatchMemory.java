// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.application.eventloop.LoopScope;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the catch-up and backfill batches of all of a node's channels share. A batch
 * reserves half of what is free, until the batch is finished. Idle channels therefore use nothing,
 * busy channels converge on equal shares, and a stuck batch makes no other batch wait. Thread-safe.
 */
public final class BatchMemory {
  private final AtomicLong freeBytes;

  public BatchMemory(long maxBytes) {
    this.freeBytes = new AtomicLong(maxBytes);
  }

  /** Returns an empty reservation, which is released when the scope closes at the latest. */
  public Reservation reservationIn(LoopScope scope) {
    Reservation reservation = new Reservation();
    scope.onClose(reservation::release);
    return reservation;
  }

  private static long shareOf(long free) {
    return Math.min(Batch.MAX_BYTES, free / 2);
  }

  /** The memory for one batch at a time. Confined to the loop of its scope. */
  public final class Reservation {
    private long bytes;

    /** Reserves memory for the next batch, and returns the number of bytes. */
    public long renew() {
      release();
      bytes = shareOf(freeBytes.getAndUpdate(free -> free - shareOf(free)));
      return bytes;
    }

    public void release() {
      freeBytes.addAndGet(bytes);
      bytes = 0;
    }
  }
}
