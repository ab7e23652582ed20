// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.application.eventloop.LoopScope;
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
  private final HistoryDisk disk;
  private final LoopScope loop;
  private final Runnable onRejection;
  private final Runnable afterBatch;

  private BooleanSupplier mayAudit = () -> true;

  /** Whether {@link #run} is about to be called, so that it is not queued twice. */
  private boolean isScheduled;

  private boolean isUnfinished;

  AuditPacer(
      SignatureAudit audit,
      LedgerStart start,
      HistoryDisk disk,
      LoopScope loop,
      Runnable onRejection,
      Runnable afterBatch) {
    this.audit = audit;
    this.start = start;
    this.disk = disk;
    this.loop = loop;
    this.onRejection = onRejection;
    this.afterBatch = afterBatch;
  }

  /** Sets the condition that is checked before each batch. */
  void auditOnlyIf(BooleanSupplier condition) {
    mayAudit = condition;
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
    isUnfinished = false;
    disk.attempt(HistoryDisk.Activity.AUDIT, this::auditBatch);
    isScheduled = isUnfinished && disk.problem().isEmpty();
    if (isScheduled) {
      loop.after(PAUSE_BETWEEN_BATCHES, this::run);
    }
    if (audit.failure().isPresent() && !hadRejected) {
      onRejection.run();
    }
    afterBatch.run();
  }

  private void auditBatch() {
    boolean isComplete = start.isComplete();
    isUnfinished = mayAudit.getAsBoolean();
    int bytes = 0;
    for (int i = 0; isUnfinished && i < MAX_BATCH_BLOCKS && bytes < MAX_BATCH_BYTES; i++) {
      int size = audit.step(start.first(), isComplete);
      isUnfinished = size > 0;
      bytes += size;
    }
    audit.save();
    if (audit.lacksVerifier()) {
      disk.failed("the crypto adapter has no verifier for backfilled blocks");
    }
  }
}
