// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.judge.CommitWarning;
import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.peer.commit.Committer.Position;
import java.util.Optional;

/**
 * The last committed block of a channel, and the configuration block that it refers to. Every block
 * refers to the most recent configuration block, so the tip also reveals whether the node has
 * missed a configuration. Confined to the channel's loop, except for {@link #position}.
 */
final class ChainTip {

  private final StoredBlocks blocks;
  private final ConfigurationTracker configurations;

  private volatile Position position;

  /** The number of the configuration block that the last block refers to. */
  private long namedConfig;

  /** The number of the last configuration block that was reported missing, or 0. */
  private long reportedMissing;

  ChainTip(StoredBlocks blocks, ConfigurationTracker configurations, Position start) {
    this.blocks = blocks;
    this.configurations = configurations;
    this.position = start;
  }

  Position position() {
    return position;
  }

  long namedConfig() {
    return namedConfig;
  }

  /**
   * Takes the active configuration as the last one, because the ledger has reached the join block.
   */
  void adoptActiveConfiguration() {
    position = new Position(position.height(), position.lastHash(), configurations.activeNumber());
  }

  /** Moves to a stored configuration block. */
  void resumeAfterConfiguration(Bytes block, long number, MessageCryptoService crypto) {
    position = blocks.positionAfter(block, number, crypto);
  }

  /** Moves to the last block of a ledger, if the ledger has any blocks. */
  void moveToEndOf(Ledger ledger, MessageCryptoService crypto) {
    ledger
        .read(ledger.height() - 1)
        .ifPresent(last -> {
          namedConfig = blocks.summary(last).lastConfiguration();
          long known = position.lastConfig();
          boolean isStored = isBelow(known, namedConfig) && ledger.read(namedConfig).isPresent();
          position = blocks.positionAfter(last, isStored ? namedConfig : known, crypto);
        });
  }

  /**
   * Moves to a new block, and records which configuration block it refers to.
   *
   * @return a warning if that configuration is missing, and has not been reported before
   */
  Optional<CommitWarning> append(BlockSummary block, Bytes hash, boolean isConfigBlock) {
    long lastConfig = isConfigBlock ? block.number() : position.lastConfig();
    position = new Position(block.number() + 1, hash, lastConfig);
    namedConfig = block.lastConfiguration();
    if (!isNamedConfigMissing() || namedConfig == reportedMissing) {
      return Optional.empty();
    }
    reportedMissing = namedConfig;
    return Optional.of(new CommitWarning.MissingConfiguration(block.number(), namedConfig));
  }

  boolean isNamedConfigMissing() {
    return isBelow(higher(position.lastConfig(), configurations.activeNumber()), namedConfig);
  }
}
