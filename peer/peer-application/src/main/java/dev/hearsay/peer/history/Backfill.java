// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.fetch.BatchFetcher;
import dev.hearsay.application.fetch.BatchResult;
import dev.hearsay.application.fetch.FetchTarget;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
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
 * <p>This class decides what to fetch and what to accept. {@link LedgerStart} knows where the
 * ledger begins, {@link HistoryDisk} whether the disk works, {@link AuditPacer} runs the audit,
 * {@link BlockSuppliers} knows whom to blame, and {@link BackfillReporter} reports the progress.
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

  /** The limit on local blocks in one step, so that the loop's thread is released regularly. */
  private static final int MAX_LOCAL_BLOCKS = 1_024;

  private static final Verdict NOT_IN_CHAIN =
      new Verdict.Rejected(
          Rejection.WRONG_PREVIOUS_HASH, "the next block does not contain its hash");

  private final ChannelId channel;
  private final BackfillableLedger ledger;
  private final ChannelLedger state;
  private final VerifiedBlocks verified;
  private final SignatureAudit audit;
  private final HistoryPorts ports;
  private final LedgerStart start;
  private final HistoryDisk disk;
  private final AuditPacer pacer;
  private final BlockSuppliers suppliers = new BlockSuppliers();
  private final BackfillReporter reporter;

  private @Nullable BatchFetcher fetcher;

  /** The time when the current batch began. */
  private long batchNanos;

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
    this.ports = ports;
    this.start = new LedgerStart(ledger, audit, ports.crypto());
    this.disk = new HistoryDisk(start);
    this.pacer = new AuditPacer(audit, start, disk, ports.loop(), this::startRepair, this::report);
    this.reporter = new BackfillReporter(ledger, start, verified, audit, progress, ports);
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
                this,
                sources.inOrder(sources::peersAbove, usesOrderers),
                permits,
                ports.forFetching()));
    if (fetcher != null) {
      disk.useFetcher();
    }
    pacer.auditOnlyIf(mayAudit);
    wake();
  }

  /** Returns the progress. Thread-safe. */
  public BackfillStatus status() {
    return reporter.status();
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
    pacer.wake();
  }

  private void report() {
    reporter.report(fetcher != null, pacer.isUnfinished(), disk.problem());
  }

  // ---- Repairing

  private boolean isRepairing() {
    return audit.failure().isPresent();
  }

  /** Blames the supplier of the block that the audit has rejected, and fetches another copy. */
  private void startRepair() {
    String source =
        suppliers.supplierOf(audit.next()).orElse("the stored history of channel " + channel);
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
    disk.attempt(HistoryDisk.Activity.FETCHING, this::useLocalBlocks);
    pacer.wake();
    report();
    batchNanos = ports.now().elapsedNanos();
    return next().isPresent();
  }

  /**
   * Uses the blocks that the node already has: the join block, and the blocks below a gap. The join
   * block is trusted, so it is used even if no stored block proves it.
   */
  private void useLocalBlocks() {
    boolean isStored = true;
    for (int i = 0; i < MAX_LOCAL_BLOCKS && start.first() != 0 && isStored; i++) {
      long number = start.first() - 1;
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
    boolean hasNoHashToCompare = start.isLedgerEmpty() || start.isComplete();
    boolean isTrusted = hasNoHashToCompare || rejectionOf(number, block, link).isEmpty();
    boolean isStored = isTrusted && start.prepend(number, block, link);
    if (isStored && number == state.joinNumber() && verified.add(number)) {
      ledger.markVerified(number);
    }
    return isStored;
  }

  @Override
  public OptionalLong next() {
    if (isRepairing()) {
      return OptionalLong.of(audit.next());
    }
    return start.isComplete() ? OptionalLong.empty() : OptionalLong.of(start.first() - 1);
  }

  @Override
  public BlockRange range(long count) {
    long end = next().orElseThrow() + 1;
    return new BlockRange(end - lower(count, end), end);
  }

  @Override
  public Verdict accept(long number, Bytes block, String source) {
    try {
      if (start.isLedgerEmpty()) {
        return new Verdict.Dropped(); // There is no block to check against yet.
      }
      BlockLink link = ports.crypto().linkOf(block);
      return isRepairing() ? replace(number, block, link) : prepend(number, block, link, source);
    } catch (UncheckedIOException failure) {
      disk.failed(failure);
      return new Verdict.Dropped();
    }
  }

  private Verdict prepend(long number, Bytes block, BlockLink link, String source) {
    Optional<Verdict> rejection = rejectionOf(number, block, link);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    if (!start.prepend(number, block, link)) {
      return new Verdict.Dropped();
    }
    suppliers.supplied(number, source);
    return new Verdict.Stored();
  }

  /**
   * Returns the rejection of a block, or empty if it is the predecessor of the first block. If the
   * crypto adapter reports no hashes, the block's signatures have to prove it instead.
   */
  private Optional<Verdict> rejectionOf(long number, Bytes block, BlockLink link) {
    MessageCryptoService crypto = ports.crypto();
    BlockLink successor = start.firstLink();
    boolean isChained = successor.isKnown();
    if (isChained && !(link.isKnown() && successor.follows(start.first(), link.hash()))) {
      return Optional.of(NOT_IN_CHAIN);
    }
    BlockVerdict verdict =
        isChained
            ? LedgerCrypto.of(crypto).verifyContent(channel, number, block)
            : crypto.verifyBlock(channel, number, block);
    return verdict instanceof BlockVerdict.Refused(String detail)
        ? Optional.of(new Verdict.Rejected(Rejection.BAD_BLOCK, detail))
        : Optional.empty();
  }

  /** Replaces the block that the audit has rejected, and checks whether the next one is bad too. */
  private Verdict replace(long number, Bytes block, BlockLink link) {
    if (!link.equals(start.linkAt(number))) {
      return NOT_IN_CHAIN;
    }
    Optional<String> problem = audit.problemWith(block);
    if (problem.isPresent()) {
      return new Verdict.Rejected(Rejection.BAD_BLOCK, problem.get());
    }
    if (!ledger.replace(number, block)) {
      disk.failed(
          "the ledger cannot replace a block that has invalid signatures, because"
              + " BackfillableLedger.replace returned false");
      return new Verdict.Dropped();
    }
    audit.passed(/* lowest= */ start.first());
    audit.step(/* lowest= */ start.first(), start.isComplete());
    if (isRepairing()) {
      startRepair();
    }
    return new Verdict.Stored();
  }

  @Override
  public Duration finished(BatchResult result) {
    reporter.fetched(result);
    report();
    if (disk.problem().isPresent() || start.isLedgerEmpty()) {
      return PAUSE_AFTER_DISK_FAILURE; // Fetched blocks could be neither checked nor stored.
    }
    boolean isBehind = isBelow(state.height(), ports.gossip().advertisedHeight());
    return isBehind && !result.hasFailed() ? pauseForNewBlocks() : Duration.ZERO;
  }

  private Duration pauseForNewBlocks() {
    long millis = PAUSE_PER_BATCH_TIME * ports.now().since(batchNanos).toMillis();
    return Duration.ofMillis(Math.clamp(millis, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
  }
}
