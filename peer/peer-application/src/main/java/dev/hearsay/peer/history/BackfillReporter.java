// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.fetch.BatchResult;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.history.ChannelProgress.Task;
import java.util.Optional;

/**
 * Tells operators how far backfilling has come, through the status, the metrics, the {@link
 * ChannelProgress} and the log. It never affects the work. Confined to the loop of old blocks,
 * except for {@link #status}.
 */
final class BackfillReporter {

  private final BackfillableLedger ledger;
  private final LedgerStart start;
  private final VerifiedBlocks verified;
  private final SignatureAudit audit;
  private final ChannelProgress progress;
  private final HistoryPorts ports;
  private final BackfillLog log;

  /** The total in progress reports: the ledger's height at the start, or after the last skip. */
  private long total;

  private BatchResult lastResult = BatchResult.NONE;
  private volatile BackfillStatus status = BackfillStatus.NONE;

  BackfillReporter(
      BackfillableLedger ledger,
      LedgerStart start,
      VerifiedBlocks verified,
      SignatureAudit audit,
      ChannelProgress progress,
      HistoryPorts ports) {
    this.ledger = ledger;
    this.start = start;
    this.verified = verified;
    this.audit = audit;
    this.progress = progress;
    this.ports = ports;
    this.log = new BackfillLog(ports.gossip().channel());
  }

  BackfillStatus status() {
    return status;
  }

  /** Records the result of a download for the next report. */
  void fetched(BatchResult result) {
    // If the sources are paused, the failure that caused the pause is more informative.
    boolean isPausedByFailure = result.equals(BatchResult.NO_SOURCE) && lastResult.hasFailed();
    if (!isPausedByFailure) {
      lastResult = result;
    }
  }

  void report(boolean hasFetcher, boolean isAuditUnfinished, Optional<String> diskProblem) {
    long remaining = hasFetcher ? remaining() : 0;
    if (remaining == 0) {
      lastResult = BatchResult.NONE;
    }
    status =
        diskProblem.isEmpty() || remaining == 0
            ? new BackfillStatus(remaining, lastResult.source(), lastResult.problem())
            : new BackfillStatus(remaining, "", diskProblem.get());
    ports.metrics().on(new GossipEvent.Backfilling(ports.gossip().channel(), remaining));
    reportProgress(hasFetcher, isAuditUnfinished);
    log.report(status, ports.now());
  }

  /** Returns the number of missing blocks, or if there are none, of unverified blocks. */
  private long remaining() {
    long first = start.first();
    if (first != 0 && (audit.failure().isPresent() || !start.isComplete())) {
      return first;
    }
    return isBelow(first, verified.first()) ? verified.first() - first : 0;
  }

  private void reportProgress(boolean hasFetcher, boolean isAuditUnfinished) {
    Now now = ports.now();
    long first = start.first();
    long firstVerified = verified.first();
    long endOfWork = higher(first, firstVerified);
    boolean isTotalOutdated = !isBelow(endOfWork, total); // True at the start, and after a skip.
    if (isTotalOutdated) {
      total = higher(endOfWork, ledger.height());
    }
    boolean isFetching = hasFetcher && !start.isComplete();
    // Without a fetcher, missing or rejected blocks never arrive.
    boolean canAuditContinue = hasFetcher || isAuditUnfinished;
    boolean hasBlocksToAudit = isBelow(first, firstVerified) && canAuditContinue;
    boolean isVerifying = audit.hasStarted() && (isFetching || hasBlocksToAudit);
    progress.report(Task.BACKFILL, isFetching, total - first, total, now);
    progress.report(
        Task.CONFIGURATION_SEARCH, audit.isSearching(first), total - audit.searched(), total, now);
    progress.report(Task.SIGNATURE_AUDIT, isVerifying, total - firstVerified, total, now);
  }
}
