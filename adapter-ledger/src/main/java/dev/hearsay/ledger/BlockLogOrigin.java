// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.StoredBlocks;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes a block log of another channel, also if that has the same name: such a log is left
 * over when the keys of a network are generated again.
 *
 * <p>Of channels with the same name, the block after the one from which the node joins decides. It
 * belongs to the channel if it contains the hash of that one, or is signed as that one demands. A
 * log without this block is accepted, since the orderers may have changed in between.
 */
final class BlockLogOrigin {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final String setting;
  private final Path blockLog;
  private final JoinBlock channel;
  private final CryptoAdapter crypto;
  private final BlockFormat format;

  /** The hash of the block from which the node joins; empty if the crypto knows no hashes. */
  private final Bytes start;

  /** The number of the join block. */
  private final long joined;

  private boolean hasDecided;

  /**
   * Checks the blocks in {@code blockLog}, with which a node joins {@code channel}.
   *
   * @param setting the option that names the file, for errors
   * @param crypto of the node, which has not joined the channel yet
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

  /** The number of the first block after the join block. */
  long next() {
    return joined + 1;
  }

  /**
   * Opens the log, and checks it.
   *
   * @param log opens it, given the test for configuration blocks of {@link BlockLog#openLedger}
   * @throws SetupException if it cannot be used, or belongs to another channel or network
   */
  Ledger open(Function<BiPredicate<Ledger, Bytes>, Ledger> log) {
    StoredBlocks blocks = new StoredBlocks(format);
    try {
      Ledger ledger =
          log.apply((before, block) -> {
            check(block);
            return blocks.tookEffect(before, block);
          });
      try {
        check(ledger);
        return ledger;
      } catch (RuntimeException unusable) {
        ledger.close();
        throw unusable;
      }
    } catch (UncheckedIOException e) {
      throw new SetupException(setting + ": " + e.getMessage(), e);
    }
  }

  /**
   * Checks a log of which not all blocks were checked one by one.
   *
   * @throws SetupException if it belongs to another channel or network
   */
  void check(Ledger log) {
    log.configuration().ifPresent(this::checkConfiguration);
    if (!hasDecided) {
      log.read(joined + 1).ifPresent(this::check);
    }
    log.read(log.height() - 1).ifPresent(last -> checkLast(log.height() - 1, last));
    boolean isOther =
        log.read(joined)
            .map(this::linkOf)
            .filter(stored -> stored.isKnown() && !stored.hash().equals(start))
            .isPresent();
    if (isOther && !hasDecided) {
      throw ofAnotherNetwork(joined, "is not that of " + channel.source());
    }
  }

  private void checkConfiguration(Bytes block) {
    long number = check(block).number();
    try {
      if (format.configuration(block).isEmpty()) {
        throw damaged(
            "its index lists block " + Long.toUnsignedString(number) + " as a configuration");
      }
    } catch (InvalidConfigException unusable) {
      // it is a configuration block, and the ledger reports why it cannot be used
    }
  }

  private void checkLast(long storedAs, Bytes block) {
    if (summaryOf(block).number() != storedAs) {
      throw damaged("another block is stored as block " + Long.toUnsignedString(storedAs));
    }
  }

  private SetupException damaged(String problem) {
    return new SetupException(
        "%s: %s is damaged: %s; move the log away, or specify another file"
            .formatted(setting, blockLog, problem));
  }

  /**
   * Checks a block in the log, and summarizes it.
   *
   * @throws SetupException if it belongs to another channel or network, or is not a block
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
                    "%s: %s holds other data than blocks of Fabric; name another file"
                        .formatted(setting, blockLog)));
    if (!summary.channel().equals(channel.channel())) {
      throw new SetupException(
          "%s: the file holds blocks of channel '%s', not of '%s'; name another file"
              .formatted(setting, summary.channel(), channel.channel()));
    }
    return summary;
  }

  private void checkNetwork(long number, Bytes block, BlockLink link) {
    if (link.isKnown() && link.previousHash().equals(start)) {
      return;
    }
    if (!isSignedAsDemanded(number, block)) {
      throw ofAnotherNetwork(number, "does not follow " + channel.source());
    }
    if (link.isKnown() && !link.hasZerosAsPrevious()) {
      LOG.warn(
          "block {} in {} does not follow {}: if the channel was created again, move the log away",
          Long.toUnsignedString(number),
          blockLog,
          channel.source());
    }
  }

  private SetupException ofAnotherNetwork(long number, String reason) {
    return new SetupException(
        "%s: %s holds blocks of another network with a channel '%s': block %s %s; move the log away, or name another file"
            .formatted(
                setting, blockLog, channel.channel(), Long.toUnsignedString(number), reason));
  }

  /** Crypto verifies blocks of known channels only, so it gets to know this one for a moment. */
  private boolean isSignedAsDemanded(long number, Bytes block) {
    try {
      crypto.channels().accept(channel.config());
    } catch (IllegalArgumentException unusable) {
      return true; // joining the channel fails with the reason
    }
    try {
      return crypto.service().verifyBlock(channel.channel(), number, block)
          instanceof BlockVerdict.Valid;
    } finally {
      crypto.channels().forget(channel.channel());
    }
  }
}
