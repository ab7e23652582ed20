// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.peer.commit.Committer.Position;
import java.util.Optional;

/** Reads blocks that were verified earlier, such as those in a ledger. */
@InternalApi
public final class StoredBlocks {
  private final BlockFormat format;

  /** Creates a reader for blocks in the given format. */
  public StoredBlocks(BlockFormat format) {
    this.format = format;
  }

  /**
   * Returns whether a stored block contains a configuration that took effect. A ledger that
   * rebuilds its index calls this for each block, except for blocks that were appended as invalid.
   *
   * @param before the ledger up to the previous block
   * @throws SetupException if the block contains a configuration that this version cannot use
   */
  public boolean tookEffect(Ledger before, Bytes block) {
    return configuration(block)
        .filter(next ->
            before
                .configuration()
                .flatMap(this::configuration)
                .filter(old -> !ConfigurationTracker.isNewer(next, old))
                .isEmpty())
        .isPresent();
  }

  BlockSummary summary(Bytes block) {
    return format
        .summarize(block)
        .orElseThrow(() -> new IllegalArgumentException("a verified block cannot be decoded"));
  }

  /** Returns the position of a channel whose last block is {@code block}. */
  Position positionAfter(Bytes block, long lastConfig, MessageCryptoService crypto) {
    return new Position(summary(block).number() + 1, crypto.linkOf(block).hash(), lastConfig);
  }

  Optional<ChannelConfig> configuration(Bytes block) {
    try {
      return format.configuration(block);
    } catch (InvalidConfigException unusable) {
      BlockSummary summary = summary(block);
      throw new SetupException(
          "block %s of channel '%s' has a configuration that cannot be used: %s; a newer version of Hearsay may support it"
              .formatted(
                  Long.toUnsignedString(summary.number()),
                  summary.channel(),
                  unusable.getMessage()),
          unusable);
    }
  }
}
