// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.peer.commit.ForeignChainException;
import dev.hearsay.peer.commit.StoredBlocks;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks that a block log holds blocks of the right channel, and opens it together with its
 * history.
 *
 * <p>The committer compares the join block with the stored chain by their hashes. If the block that
 * follows the join block has no usable hash, this class checks instead that its signatures satisfy
 * the join block's configuration.
 */
final class BlockLogOrigin {
  private final String setting;
  private final Path blockLog;
  private final JoinBlock channel;
  private final CryptoAdapter crypto;
  private final BlockFormat format;

  /** The hash of the join block, or empty if the crypto adapter does not support hashes. */
  private final Bytes start;

  /** The number of the join block. */
  private final long joined;

  private boolean hasDecided;

  /**
   * Creates a checker for the block log that a node uses when it joins {@code channel}.
   *
   * @param setting the name of the option that specifies the file, for error messages
   * @param crypto the node's crypto adapter, which must not have joined the channel yet
   */
  BlockLogOrigin(
      String setting, Path blockLog, JoinBlock channel, CryptoAdapter crypto, BlockFormat format) {
    this.setting = setting;
    this.blockLog = blockLog;
    this.channel = channel;
    this.crypto = crypto;
    this.format = format;
    Bytes block = channel.block();
    this.start = linkOf(block).hash();
    this.joined = summaryOf(block).number();
  }

  private BlockLink linkOf(Bytes block) {
    return crypto.service().linkOf(block);
  }

  /** Returns the number of the first block after the join block. */
  long next() {
    return joined + 1;
  }

  /**
   * Opens the log together with its backfilled history, and checks both.
   *
   * @param repair what the operator should do if a block in the open log cannot be read
   * @param log a function that opens the log. Its argument is the predicate that {@link
   *     BlockLog#openLedger} needs in order to recognize configuration blocks
   * @throws SetupException if the log is unusable, or belongs to another channel or network
   */
  Ledger open(String repair, Function<BiPredicate<Ledger, Bytes>, Ledger> log) {
    StoredBlocks blocks = new StoredBlocks(format);
    try {
      Ledger ledger =
          log.apply((before, block) -> {
            check(block);
            return blocks.tookEffect(before, block);
          });
      try {
        check(ledger);
        return withHistory(ledger, repair);
      } catch (Throwable unusable) {
        Closer.closeAfter(unusable, ledger);
        throw unusable;
      }
    } catch (UncheckedIOException e) {
      throw new SetupException(setting + ": " + e.getMessage(), e);
    }
  }

  private Ledger withHistory(Ledger log, String repair) {
    long first = log.first();
    Predicate<Bytes> precedesLog = block -> precedes(linkOf(block).hash(), log, first);
    return new LedgerWithHistory(
        name(), repair, log, new HistoryLog(blockLog, first, precedesLog, DiskReserve.DEFAULT));
  }

  /** Returns whether the block with this hash precedes the first block of a log. */
  private boolean precedes(Bytes hash, Ledger log, long first) {
    return (first == next() && hash.equals(start))
        || log.read(first).filter(block -> linkOf(block).previousHash().equals(hash)).isPresent();
  }

  /**
   * Checks a log in which some blocks have not been checked individually.
   *
   * @throws SetupException if the log belongs to another channel or network
   */
  void check(Ledger log) {
    log.configuration().ifPresent(this::checkConfiguration);
    if (!hasDecided) {
      log.read(joined + 1).ifPresent(this::check);
    }
    log.read(log.height() - 1).ifPresent(last -> checkLast(log.height() - 1, last));
  }

  private void checkConfiguration(Bytes block) {
    long number = check(block).number();
    try {
      if (format.configuration(block).isEmpty()) {
        throw damaged(
            "its index lists block " + Long.toUnsignedString(number) + " as a configuration");
      }
    } catch (InvalidConfigException unusable) {
      // The block still counts as a configuration block, and the ledger will report why it cannot
      // be used.
    }
  }

  private void checkLast(long storedAs, Bytes block) {
    if (summaryOf(block).number() != storedAs) {
      throw damaged("another block is stored as block " + Long.toUnsignedString(storedAs));
    }
  }

  private SetupException damaged(String problem) {
    return new SetupException(
        "%s: %s is damaged: %s; move the log aside, or specify another file"
            .formatted(setting, blockLog, problem));
  }

  /**
   * Checks a block in the log and returns its summary.
   *
   * @throws SetupException if the data belongs to another channel or network, or is not a block
   */
  BlockSummary check(Bytes block) {
    BlockLink link = linkOf(block);
    BlockSummary summary = summaryOf(block);
    if (summary.number() == joined + 1) {
      checkNetwork(summary.number(), block, link);
      hasDecided = true;
    }
    return summary;
  }

  private BlockSummary summaryOf(Bytes block) {
    BlockSummary summary =
        format
            .summarize(block)
            .orElseThrow(() ->
                new SetupException(
                    "%s: %s contains data other than Fabric blocks; specify another file"
                        .formatted(setting, blockLog)));
    if (!summary.channel().equals(channel.channel())) {
      throw new SetupException(
          "%s: the file holds blocks of channel '%s', not of '%s'; specify another file"
              .formatted(setting, summary.channel(), channel.channel()));
    }
    return summary;
  }

  private void checkNetwork(long number, Bytes block, BlockLink link) {
    if ((!link.isKnown() || link.hasZerosAsPrevious()) && !hasRequiredSignatures(number, block)) {
      throw new ForeignChainException(channel, name(), number, "does not follow");
    }
  }

  private String name() {
    return setting + ": " + blockLog;
  }

  /**
   * Verifies a stored block as history, against the join block's configuration. The crypto adapter
   * verifies blocks only for known channels, so the channel is registered temporarily.
   */
  private boolean hasRequiredSignatures(long number, Bytes block) {
    try {
      crypto.channels().accept(channel.config());
    } catch (IllegalArgumentException unusable) {
      return true; // Joining the channel will fail and report the reason.
    }
    try {
      LedgerCrypto.of(crypto.service()).verifyPast(channel.config(), number);
      // A stored block may have content that today's rules refuse, so its signed header suffices.
      return crypto.service().verifyBlock(channel.channel(), number, block)
              instanceof BlockVerdict.Valid
          || LedgerCrypto.of(crypto.service()).verifyHeader(channel.channel(), number, block)
              instanceof BlockVerdict.Valid;
    } finally {
      LedgerCrypto.of(crypto.service()).verifyPresent(channel.channel());
      crypto.channels().forget(channel.channel());
    }
  }
}
