// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.peer.eventloop.LoopScope;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Runs the {@link SignatureAudit} in batches, so that the loop's thread is released regularly. The
 * batches continue until the audit has nothing to do or the disk fails. After that, the audit waits
 * for {@link #wake}. Confined to the loop of old blocks.
 */
final class AuditPacer {

  private static final int MAX_BATCH_BLOCKS = 1_024;
  private static final int MAX_BATCH_BYTES = 32 << 20;
  private static final Duration PAUSE_BETWEEN_BATCHES = Duration.ofMillis(1);

  private final SignatureAudit audit;
  private final LedgerStart start;
  private final LoopScope loop;
  private final Runnable onRejection;
  private final Runnable afterBatch;

  private BooleanSupplier mayAudit = () -> true;
  private boolean hasFetcher;

  /** Whether {@link #run} is about to be called, so that it is not queued twice. */
  private boolean isScheduled;

  private boolean isUnfinished;

  AuditPacer(
      SignatureAudit audit,
      LedgerStart start,
      LoopScope loop,
      Runnable onRejection,
      Runnable afterBatch) {
    this.audit = audit;
    this.start = start;
    this.loop = loop;
    this.onRejection = onRejection;
    this.afterBatch = afterBatch;
  }

  /**
   * Called once, before the first batch.
   *
   * @param mayAudit asked before each batch
   * @param hasFetcher whether a fetcher clears the disk problem before its attempts. Otherwise,
   *     each batch does
   */
  void configure(BooleanSupplier mayAudit, boolean hasFetcher) {
    this.mayAudit = mayAudit;
    this.hasFetcher = hasFetcher;
  }

  /** Schedules a batch, unless one is scheduled already. */
  void wake() {
    if (!isScheduled) {
      isScheduled = true;
      loop.execute(this::run);
    }
  }

  /** Returns whether the last batch ended at its limit, or at a block that cannot be read. */
  boolean isUnfinished() {
    return isUnfinished;
  }

  private void run() {
    boolean hadRejected = audit.failure().isPresent();
    isUnfinished = auditBatch();
    isScheduled = isUnfinished && start.diskProblem() == null;
    if (isScheduled) {
      loop.after(PAUSE_BETWEEN_BATCHES, this::run);
    }
    if (audit.failure().isPresent() && !hadRejected) {
      onRejection.run();
    }
    afterBatch.run();
  }

  /** Audits some blocks, and returns whether it has left work behind. */
  private boolean auditBatch() {
    boolean hasMore = false;
    try {
      start.refresh();
      if (!hasFetcher) {
        start.setDiskProblem(null);
      }
      boolean isComplete = start.isComplete();
      hasMore = mayAudit.getAsBoolean();
      int bytes = 0;
      for (int i = 0; hasMore && i < MAX_BATCH_BLOCKS && bytes < MAX_BATCH_BYTES; i++) {
        int size = audit.step(start.first(), isComplete);
        hasMore = size > 0;
        bytes += size;
      }
      audit.save();
      if (audit.lacksVerifier()) {
        start.setDiskProblem("the crypto adapter has no verifier for backfilled blocks");
      }
    } catch (UncheckedIOException failure) {
      start.diskFailed(failure);
    }
    return hasMore;
  }
}
