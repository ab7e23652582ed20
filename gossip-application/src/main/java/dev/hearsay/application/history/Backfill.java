// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.commit.Committer;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Extends a ledger backward to block 0. The ledger's first block is trusted and contains the hash
 * of its predecessor, so that block is proven without any signature or configuration, and so on.
 *
 * <p>New blocks have priority. While the ledger is behind its peers, backfilling slows down. It
 * does not stop, because the peers may be lying about their heights.
 */
final class Backfill implements FetchTarget {

  private static final long MIN_PAUSE_MILLIS = 1_000;
  private static final long MAX_PAUSE_MILLIS = 120_000;
  private static final Duration PAUSE_AFTER_DISK_FAILURE = Duration.ofSeconds(30);

  /** The number of local blocks to copy in one step, so that the node can stop promptly. */
  private static final int MAX_LOCAL_BLOCKS = 1_024;

  private final ChannelId channel;
  private final BackfillableLedger ledger;
  private final Committer committer;
  private final BooleanSupplier isBehind;
  private final HistoryPorts ports;

  /** The number of the ledger's first block, which is also the number of missing blocks. */
  private long first;

  /** The hashes in the first block, or null if they have to be read from the ledger. */
  private @Nullable BlockLink firstLink;

  /** The time when the current batch began. */
  private long batchNanos;

  private String diskProblem = "";
  private BatchResult last = new BatchResult("", "");

  Backfill(
      BackfillableLedger ledger,
      Committer committer,
      BooleanSupplier isBehind,
      HistoryPorts ports) {
    this.channel = committer.config().channel();
    this.ledger = ledger;
    this.committer = committer;
    this.isBehind = isBehind;
    this.ports = ports;
  }

  @Override
  public boolean prepare() {
    try {
      long stored = ledger.first();
      if (stored != first || !diskProblem.isEmpty()) {
        first = stored;
        firstLink = null;
      }
      diskProblem = "";
      useLocalBlocks();
      if (isUnlinkedToGenesis()) {
        first = 0; // Nothing could prove a block 0 from another source.
      }
    } catch (UncheckedIOException failure) {
      diskProblem = String.valueOf(failure.getMessage());
    }
    if (committer.hasMissedConfiguration(first)) {
      ports.adoptMissedConfigurations();
    }
    report();
    batchNanos = ports.now().elapsedNanos();
    return first != 0;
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
              .or(() -> committer.joinBlock(number))
              .map(block -> useLocalBlock(number, block))
              .orElse(false);
    }
  }

  private boolean useLocalBlock(long number, Bytes block) {
    BlockLink link = ports.crypto().linkOf(block);
    boolean isTrusted =
        first == ledger.height() || isUnlinkedToGenesis() || check(number, block, link).isEmpty();
    return isTrusted && store(number, block, link);
  }

  /** Returns whether the ledger starts at a block 1 that does not contain the hash of block 0. */
  private boolean isUnlinkedToGenesis() {
    return first == 1
        && first != ledger.height()
        && (firstLink().hasZerosAsPrevious() || !firstLink().isKnown());
  }

  @Override
  public OptionalLong next() {
    return first == 0 ? OptionalLong.empty() : OptionalLong.of(first - 1);
  }

  @Override
  public BlockRange range(long count) {
    return new BlockRange(first - BlockNumbers.lower(count, first), first);
  }

  @Override
  public Verdict accept(long number, Bytes block) {
    try {
      if (first == ledger.height()) {
        return new Verdict.Dropped(); // There is no block to check against yet.
      }
      BlockLink link = ports.crypto().linkOf(block);
      return check(number, block, link)
          .orElseGet(
              () -> store(number, block, link) ? new Verdict.Stored() : new Verdict.Dropped());
    } catch (UncheckedIOException failure) {
      diskProblem = String.valueOf(failure.getMessage());
      return new Verdict.Dropped();
    }
  }

  /** Returns the rejection of a block, or empty if it is the predecessor of the first block. */
  private Optional<Verdict> check(long number, Bytes block, BlockLink link) {
    MessageCryptoService crypto = ports.crypto();
    boolean isChained = firstLink().isKnown();
    if (isChained && !link.hash().equals(firstLink().previousHash())) {
      return Optional.of(
          new Verdict.Rejected(
              Rejection.WRONG_PREVIOUS_HASH, "the next block does not contain its hash"));
    }
    BlockVerdict verdict =
        isChained
            ? crypto.verifyContent(channel, number, block)
            : crypto.verifyBlock(channel, number, block);
    return verdict instanceof BlockVerdict.Refused(String detail)
        ? Optional.of(new Verdict.Rejected(Rejection.BAD_BLOCK, detail))
        : Optional.empty();
  }

  private BlockLink firstLink() {
    if (firstLink == null) {
      Bytes block =
          ledger
              .read(first)
              .orElseThrow(() ->
                  new UncheckedIOException(
                      "the ledger's first block cannot be read", new IOException()));
      firstLink = ports.crypto().linkOf(block);
    }
    return firstLink;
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
    last = result.equals(BatchResult.NO_SOURCE) && last.hasFailed() ? last : result;
    report();
    if (!diskProblem.isEmpty() || first == ledger.height()) {
      return PAUSE_AFTER_DISK_FAILURE;
    }
    return isBehind.getAsBoolean() && !result.hasFailed() ? pauseForNewBlocks() : Duration.ZERO;
  }

  /** Returns a pause that leaves three quarters of a slow link to the new blocks. */
  private Duration pauseForNewBlocks() {
    long millis = 3 * ports.now().since(batchNanos).toMillis();
    return Duration.ofMillis(Math.clamp(millis, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
  }

  private void report() {
    if (first == 0) {
      last = new BatchResult("", "");
      ports.report(BackfillStatus.NONE);
    } else if (!diskProblem.isEmpty()) {
      ports.report(new BackfillStatus(first, "", diskProblem));
    } else {
      ports.report(new BackfillStatus(first, last.source(), last.problem()));
    }
  }
}
