// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.history;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.history.ChannelProgress.Task;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.time.Now;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Extends a ledger backward to block 0. Two activities run side by side:
 *
 * <ul>
 *   <li><em>Fetching</em> stores blocks in front of the ledger's first block. That block is trusted
 *       and contains the hash of its predecessor, which proves the content of the predecessor, and
 *       so on. A {@link BatchFetcher} does the downloading, and calls the {@link FetchTarget}
 *       methods. If backfill is turned off, there is no fetcher.
 *   <li>The <em>audit</em> follows behind and verifies the signatures, which the hashes do not
 *       cover ({@link SignatureAudit}). It runs with or without a fetcher. If it rejects a block,
 *       it waits for a <em>repair</em>: the fetcher downloads that block again before any other.
 * </ul>
 *
 * <pre>
 *   0            first             verified.first()          height
 *   |  missing   |   unverified    |         verified        |
 *         fetching moves left   the audit moves left
 * </pre>
 *
 * <p>New blocks have priority. While the ledger is behind its peers, backfilling slows down. It
 * does not stop, because the peers may be lying about their heights.
 *
 * <p>Confined to its loop, except for {@link #status}.
 */
public final class Backfill implements FetchTarget {

  /** A pause of three times a batch's duration leaves three quarters of a link to new blocks. */
  private static final int PAUSE_PER_BATCH_TIME = 3;

  private static final long MIN_PAUSE_MILLIS = 1_000;
  private static final long MAX_PAUSE_MILLIS = 120_000;
  private static final Duration PAUSE_AFTER_DISK_FAILURE = Duration.ofSeconds(30);

  /** How often to check for new work, such as blocks that the ledger has skipped. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /** The limits on the local work in one step, so that the loop's thread is released regularly. */
  private static final int MAX_LOCAL_BLOCKS = 1_024;

  private static final int MAX_LOCAL_BYTES = 32 << 20;
  private static final Duration PAUSE_BETWEEN_STEPS = Duration.ofMillis(1);

  /** The number of runs of unverified blocks whose supplier is remembered. */
  private static final int MAX_SUPPLIERS = 1_000;

  private static final Verdict NOT_IN_CHAIN =
      new Verdict.Rejected(
          Rejection.WRONG_PREVIOUS_HASH, "the next block does not contain its hash");

  private final ChannelId channel;
  private final BackfillableLedger ledger;
  private final ChannelLedger state;
  private final VerifiedBlocks verified;
  private final SignatureAudit audit;
  private final HistoryPorts ports;
  private final BackfillLog log;
  private final ChannelProgress progress;

  /** The supplier of each run of blocks, keyed by the run's highest number. */
  private final TreeMap<Long, String> suppliers = new TreeMap<>(BlockNumbers.ORDER);

  private @Nullable BatchFetcher fetcher;
  private BooleanSupplier mayAudit = () -> true;

  /** Whether {@link #audit()} is about to run, so that it is not queued twice. */
  private boolean isAuditScheduled;

  /** The result of the last {@link #auditBatch}. Only the progress report uses it. */
  private boolean isAuditUnfinished;

  /** The number of the ledger's first block, which is also the number of missing blocks. */
  private long first;

  /** The total in progress reports: the ledger's height at the start, or after the last skip. */
  private long total;

  /** The hashes in the first block, or null if they have to be read from the ledger. */
  private @Nullable BlockLink firstLink;

  /** The time when the current batch began. */
  private long batchNanos;

  /**
   * Why the ledger could not be read or written, or null. It is cleared before the next attempt: by
   * {@link #prepare}, or by {@link #auditBatch} if there is no fetcher.
   */
  private @Nullable String diskProblem;

  private BatchResult lastResult = BatchResult.NONE;
  private volatile BackfillStatus status = BackfillStatus.NONE;

  /** Creates an instance that does nothing until {@link #start} is called. */
  public Backfill(
      BackfillableLedger ledger,
      ChannelLedger state,
      VerifiedBlocks verified,
      BlockFormat format,
      ChannelProgress progress,
      HistoryPorts ports) {
    this.channel = ports.gossip().channel();
    this.ledger = ledger;
    this.state = state;
    this.verified = verified;
    this.audit = new SignatureAudit(ledger, verified, format, ports);
    this.progress = progress;
    this.ports = ports;
    this.log = new BackfillLog(channel);
  }

  /**
   * Starts verifying the blocks that were backfilled earlier, and fetching the missing ones.
   *
   * @param turns the permits that limit how many of the node's channels backfill at the same time,
   *     or empty if no blocks are to be fetched
   * @param mayAudit asked before each batch of the audit
   */
  public void start(Optional<Semaphore> turns, BooleanSupplier mayAudit) {
    Sources sources = new Sources(state, ports);
    BooleanSupplier usesOrderers = () -> ports.delivery().leadership() != Leadership.NONE;
    turns.ifPresent(permits ->
        fetcher =
            new BatchFetcher(
                this, sources.inOrder(sources::peersAbove, usesOrderers), permits, ports));
    this.mayAudit = mayAudit;
    wake();
  }

  /** Returns the progress. Thread-safe. */
  public BackfillStatus status() {
    return status;
  }

  private void wake() {
    // A ledger may skip blocks until it has one above the join block, and a skip leaves a gap to
    // fill. The height is read first, because a skip changes it last.
    boolean mayStillSkipBlocks = !isBelow(state.joinNumber() + 1, state.height());
    boolean hasUnverifiedHistory = verified.first() != 0;
    if (mayStillSkipBlocks || hasUnverifiedHistory || ledger.height() == 0) {
      ports.loop().after(CHECK_INTERVAL, this::wake);
    }
    if (fetcher != null) {
      fetcher.wake();
    }
    startAudit();
  }

  // ---- Verifying signatures

  private void startAudit() {
    if (!isAuditScheduled) {
      isAuditScheduled = true;
      ports.loop().execute(this::audit);
    }
  }

  private void audit() {
    boolean wasRepairing = isRepairing();
    isAuditUnfinished = auditBatch();
    // After a disk failure, wake() continues the audit at its slower pace.
    isAuditScheduled = isAuditUnfinished && diskProblem == null;
    if (isAuditScheduled) {
      ports.loop().after(PAUSE_BETWEEN_STEPS, this::audit);
    }
    if (isRepairing() && !wasRepairing) {
      startRepair();
    }
    report();
  }

  /**
   * Audits some blocks, and returns whether it has left work behind, either at the batch's limit or
   * at a block that cannot be read.
   */
  private boolean auditBatch() {
    boolean hasMore = false;
    try {
      readFirst();
      if (fetcher == null) {
        diskProblem = null;
      }
      boolean isComplete = isComplete();
      hasMore = mayAudit.getAsBoolean();
      int bytes = 0;
      for (int i = 0; hasMore && i < MAX_LOCAL_BLOCKS && bytes < MAX_LOCAL_BYTES; i++) {
        int size = audit.step(first, isComplete);
        hasMore = size > 0;
        bytes += size;
      }
      audit.save();
    } catch (UncheckedIOException failure) {
      diskFailed(failure);
    }
    return hasMore;
  }

  private boolean isRepairing() {
    return audit.failure().isPresent();
  }

  /** Blames the supplier of the block that the audit has rejected, and fetches another copy. */
  private void startRepair() {
    Map.Entry<Long, String> run = suppliers.ceilingEntry(audit.next());
    String source = run == null ? "the stored history of channel " + channel : run.getValue();
    String detail =
        "backfilled block %s: %s"
            .formatted(Long.toUnsignedString(audit.next()), audit.failure().orElseThrow());
    new Rejections(ports.metrics()).add(Rejection.BAD_BLOCK, source, detail);
    if (fetcher != null) {
      fetcher.wake();
    }
  }

  // ---- Fetching

  @Override
  public boolean prepare() {
    try {
      readFirst();
      diskProblem = null;
      useLocalBlocks();
    } catch (UncheckedIOException failure) {
      diskFailed(failure);
    }
    startAudit();
    report();
    batchNanos = ports.now().elapsedNanos();
    return next().isPresent();
  }

  /** Updates {@link #first} and {@link #firstLink}, which a skip or a failed write can outdate. */
  private void readFirst() {
    long stored = ledger.first();
    if (stored != first || diskProblem != null) {
      first = stored;
      firstLink = null;
    }
    if (firstLink == null && !isLedgerEmpty()) {
      firstLink = linkAt(first);
    }
  }

  private boolean isLedgerEmpty() {
    return first == ledger.height();
  }

  private void diskFailed(UncheckedIOException failure) {
    String message = failure.getMessage();
    diskProblem = message == null || message.isEmpty() ? failure.toString() : message;
  }

  /**
   * Uses the blocks that the node already has: the join block, and the blocks below a gap. The join
   * block is trusted, so it is used even if no stored block proves it.
   */
  private void useLocalBlocks() {
    boolean isStored = true;
    for (int i = 0; i < MAX_LOCAL_BLOCKS && first != 0 && isStored; i++) {
      long number = first - 1;
      isStored =
          ledger
              .read(number)
              .or(() -> number == state.joinNumber() ? state.joinBlock() : Optional.empty())
              .map(block -> useLocalBlock(number, block))
              .orElse(false);
    }
  }

  private boolean useLocalBlock(long number, Bytes block) {
    BlockLink link = ports.crypto().linkOf(block);
    boolean hasNoHashToCompare = isLedgerEmpty() || isComplete();
    boolean isTrusted = hasNoHashToCompare || rejectionOf(number, block, link).isEmpty();
    boolean isStored = isTrusted && store(number, block, link);
    if (isStored && number == state.joinNumber() && verified.add(number)) {
      ledger.markVerified(number);
    }
    return isStored;
  }

  /**
   * Returns whether no source could prove an earlier block. Besides block 0, this is true of a
   * block 1 that does not contain the hash of block 0.
   */
  private boolean isComplete() {
    boolean lacksPreviousHash =
        firstLink != null && (firstLink.hasZerosAsPrevious() || !firstLink.isKnown());
    return first == 0 || (first == 1 && lacksPreviousHash);
  }

  @Override
  public OptionalLong next() {
    if (isRepairing()) {
      return OptionalLong.of(audit.next());
    }
    return isComplete() ? OptionalLong.empty() : OptionalLong.of(first - 1);
  }

  @Override
  public BlockRange range(long count) {
    long end = next().orElseThrow() + 1;
    return new BlockRange(end - lower(count, end), end);
  }

  @Override
  public Verdict accept(long number, Bytes block, String source) {
    try {
      if (isLedgerEmpty()) {
        return new Verdict.Dropped(); // There is no block to check against yet.
      }
      BlockLink link = ports.crypto().linkOf(block);
      return isRepairing() ? replace(number, block, link) : prepend(number, block, link, source);
    } catch (UncheckedIOException failure) {
      diskFailed(failure);
      return new Verdict.Dropped();
    }
  }

  private Verdict prepend(long number, Bytes block, BlockLink link, String source) {
    Optional<Verdict> rejection = rejectionOf(number, block, link);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    if (!store(number, block, link)) {
      return new Verdict.Dropped();
    }
    rememberSupplier(number, source);
    return new Verdict.Stored();
  }

  private void rememberSupplier(long number, String source) {
    boolean startsRun = suppliers.isEmpty() || !suppliers.firstEntry().getValue().equals(source);
    if (startsRun) {
      suppliers.put(number, source);
    }
    if (suppliers.size() > MAX_SUPPLIERS) {
      suppliers.pollLastEntry();
    }
  }

  /**
   * Returns the rejection of a block, or empty if it is the predecessor of the first block. If the
   * crypto adapter reports no hashes, the block's signatures have to prove it instead.
   */
  private Optional<Verdict> rejectionOf(long number, Bytes block, BlockLink link) {
    MessageCryptoService crypto = ports.crypto();
    BlockLink successor = firstLink == null ? linkAt(first) : firstLink;
    boolean isChained = successor.isKnown();
    if (isChained && !(link.isKnown() && successor.follows(first, link.hash()))) {
      return Optional.of(NOT_IN_CHAIN);
    }
    BlockVerdict verdict =
        isChained
            ? crypto.verifyContent(channel, number, block)
            : crypto.verifyBlock(channel, number, block);
    if (!(verdict instanceof BlockVerdict.Refused(String detail))) {
      return Optional.empty();
    }
    // The default verifyContent refuses a genuine block that the current orderers have not signed.
    return Optional.of(
        BlockVerifier.implementsVerifyContent(crypto)
            ? new Verdict.Rejected(Rejection.BAD_BLOCK, detail)
            : new Verdict.Unverifiable(
                "the local crypto adapter does not implement verifyContent"));
  }

  /** Replaces the block that the audit has rejected, and checks whether the next one is bad too. */
  private Verdict replace(long number, Bytes block, BlockLink link) {
    if (!link.equals(linkAt(number))) {
      return NOT_IN_CHAIN;
    }
    Optional<String> problem = audit.problemWith(block);
    if (problem.isPresent()) {
      return new Verdict.Rejected(Rejection.BAD_BLOCK, problem.get());
    }
    if (!ledger.replace(number, block)) {
      diskProblem =
          "the ledger cannot replace a block that has invalid signatures; implement or forward"
              + " BackfillableLedger.replace";
      return new Verdict.Dropped();
    }
    audit.passed(/* lowest= */ first);
    audit.step(/* lowest= */ first, isComplete());
    if (isRepairing()) {
      startRepair();
    }
    return new Verdict.Stored();
  }

  private BlockLink linkAt(long number) {
    return ports.crypto().linkOf(audit.read(number));
  }

  private boolean store(long number, Bytes block, BlockLink link) {
    boolean isStored = ledger.prepend(number, block);
    if (isStored) {
      first = number;
      firstLink = link;
    }
    return isStored;
  }

  @Override
  public Duration finished(BatchResult result) {
    // If the sources are paused, the failure that caused the pause is more informative.
    boolean isPausedByFailure = result.equals(BatchResult.NO_SOURCE) && lastResult.hasFailed();
    if (!isPausedByFailure) {
      lastResult = result;
    }
    report();
    if (diskProblem != null || isLedgerEmpty()) {
      return PAUSE_AFTER_DISK_FAILURE; // Fetched blocks could be neither checked nor stored.
    }
    boolean isBehind = isBelow(state.height(), ports.gossip().advertisedHeight());
    return isBehind && !result.hasFailed() ? pauseForNewBlocks() : Duration.ZERO;
  }

  private Duration pauseForNewBlocks() {
    long millis = PAUSE_PER_BATCH_TIME * ports.now().since(batchNanos).toMillis();
    return Duration.ofMillis(Math.clamp(millis, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
  }

  // ---- Reporting

  private void report() {
    long remaining = fetcher == null ? 0 : remaining();
    if (remaining == 0) {
      lastResult = BatchResult.NONE;
    }
    status =
        diskProblem == null || remaining == 0
            ? new BackfillStatus(remaining, lastResult.source(), lastResult.problem())
            : new BackfillStatus(remaining, "", diskProblem);
    ports.metrics().backfilling(channel, remaining);
    reportProgress();
    log.report(status, ports.now());
  }

  /** Returns the number of missing blocks, or if there are none, of unverified blocks. */
  private long remaining() {
    if (first != 0 && next().isPresent()) {
      return first;
    }
    return isBelow(first, verified.first()) ? verified.first() - first : 0;
  }

  private void reportProgress() {
    Now now = ports.now();
    long firstVerified = verified.first();
    long endOfWork = higher(first, firstVerified);
    boolean isTotalOutdated = !isBelow(endOfWork, total); // True at the start, and after a skip.
    if (isTotalOutdated) {
      total = higher(endOfWork, ledger.height());
    }
    boolean isFetching = fetcher != null && !isComplete();
    // Without a fetcher, missing or rejected blocks never arrive.
    boolean canAuditContinue = fetcher != null || isAuditUnfinished;
    boolean hasBlocksToAudit = isBelow(first, firstVerified) && canAuditContinue;
    boolean isVerifying = audit.hasStarted() && (isFetching || hasBlocksToAudit);
    progress.report(Task.BACKFILL, isFetching, total - first, total, now);
    progress.report(
        Task.CONFIGURATION_SEARCH, audit.isSearching(first), total - audit.searched(), total, now);
    progress.report(Task.SIGNATURE_AUDIT, isVerifying, total - firstVerified, total, now);
  }
}
