// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.UnusableConfigException;
import java.nio.file.Path;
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
  private final ChannelFile channel;
  private final CryptoAdapter crypto;

  /** The hash of the block from which the node joins; empty if the crypto knows no hashes. */
  private final Bytes start;

  private boolean hasDecided;

  /**
   * Checks the blocks in {@code blockLog}, with which a node joins {@code channel}.
   *
   * @param setting the option that names the file, for errors
   * @param crypto of the node, which has not joined the channel yet
   */
  BlockLogOrigin(String setting, Path blockLog, ChannelFile channel, CryptoAdapter crypto) {
    this.setting = setting;
    this.blockLog = blockLog;
    this.channel = channel;
    this.crypto = crypto;
    this.start = linkOf(channel.block()).hash();
  }

  private BlockLink linkOf(Bytes block) {
    return crypto.service().linkOf(block);
  }

  /** The option that names the file. */
  String setting() {
    return setting;
  }

  /**
   * Checks a log of which not all blocks were checked one by one.
   *
   * @throws SetupException if it belongs to another channel or network
   */
  void check(Ledger log) {
    long joined = channel.headline().number();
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
      throw ofAnotherNetwork(joined, "is not that of " + channel.file());
    }
  }

  private void checkConfiguration(Bytes block) {
    long number = check(block).number();
    try {
      if (ConfigBlocks.read(block).isEmpty()) {
        throw damaged(
            "its index lists block " + Long.toUnsignedString(number) + " as a configuration");
      }
    } catch (UnusableConfigException unusable) {
      // it is a configuration block, and the ledger reports why it cannot be used
    }
  }

  private void checkLast(long storedAs, Bytes block) {
    if (headlineOf(block, BlockLink.UNKNOWN).number() != storedAs) {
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
  BlockHeadline check(Bytes block) {
    BlockLink link = linkOf(block);
    BlockHeadline headline = headlineOf(block, link);
    if (headline.number() == channel.headline().number() + 1) {
      checkNetwork(headline.number(), block, link);
      hasDecided = true;
    }
    return headline;
  }

  private BlockHeadline headlineOf(Bytes block, BlockLink link) {
    BlockHeadline headline =
        BlockHeadline.of(block, link)
            .orElseThrow(() ->
                new SetupException(
                    "%s: %s holds other data than blocks of Fabric; name another file"
                        .formatted(setting, blockLog)));
    if (!headline.channel().equals(channel.channel())) {
      throw new SetupException(
          "%s: the file holds blocks of channel '%s', not of '%s'; name another file"
              .formatted(setting, headline.channel(), channel.channel()));
    }
    return headline;
  }

  private void checkNetwork(long number, Bytes block, BlockLink link) {
    if (link.isKnown() && link.previousHash().equals(start)) {
      return;
    }
    if (!isSignedAsDemanded(number, block)) {
      throw ofAnotherNetwork(number, "does not follow " + channel.file());
    }
    if (link.isKnown() && !link.hasZerosAsPrevious()) {
      LOG.warn(
          "block {} in {} does not follow {}: if the channel was created again, move the log away",
          Long.toUnsignedString(number),
          blockLog,
          channel.file());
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
