// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.application.judge.SkippedConfigurations;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.peer.history.ChannelLedger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a channel may continue after a gap.
 *
 * <ul>
 *   <li>A stored ledger skips only blocks that no source has, and only to reach the join block or
 *       if it holds no other block. The caller of {@link #allowSkipTo} checks these conditions.
 *   <li>No channel skips a configuration, except to reach its join block.
 *   <li>No channel skips a block that its consumer requires.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class GapRules {
  private final JoinPoint join;
  private final ChannelStorage storage;
  private final BlockFormat format;
  private final StoredBlocks blocks;
  private final ConfigurationTracker configurations;
  private final ChainTip tip;

  private volatile long requiredFrom = BlockNumbers.HIGHEST;

  /** The blocks that a stored ledger may skip, or null if there are none. */
  private volatile @Nullable BlockRange unavailable;

  GapRules(
      JoinPoint join,
      ChannelStorage storage,
      BlockFormat format,
      ConfigurationTracker configurations,
      ChainTip tip) {
    this.join = join;
    this.storage = storage;
    this.format = format;
    this.blocks = new StoredBlocks(format);
    this.configurations = configurations;
    this.tip = tip;
  }

  /** Returns whether the given block may be the next one, although earlier blocks are missing. */
  boolean maySkipTo(long number, Bytes block, MessageCryptoService crypto) {
    if (isBelow(requiredFrom, number)) {
      return false;
    }
    if (!storage.isStored()) {
      return !lacksConfigurationFor(block);
    }
    return gapBelow(number).equals(unavailable)
        && (number == join.number()
            ? crypto.linkOf(block).equals(join.link())
            : !lacksConfigurationFor(block));
  }

  /** Returns the blocks that the node must not give up on. */
  RequiredBlocks required(Optional<Bytes> afterGap) {
    if (storage.isStored()) {
      return RequiredBlocks.ALL; // A stored ledger skips blocks only through allowSkipTo.
    }
    long configuration =
        afterGap
            .filter(block -> isBelow(tip.position().height(), requiredFrom))
            .flatMap(this::missingConfiguration)
            .orElse(BlockNumbers.HIGHEST);
    return new RequiredBlocks(lower(requiredFrom, configuration), /* hasLedger= */ false);
  }

  /** Returns whether a later block shows that a configuration lies between the ledger and it. */
  boolean lacksConfigurationFor(Bytes block) {
    long sequence = configurations.newest().config().sequence();
    return new SkippedConfigurations(tip.position().lastConfig(), sequence)
        .existBefore(blocks.summary(block).lastConfiguration(), format.configSequence(block));
  }

  /** See {@link ChannelLedger#missingConfiguration}. */
  Optional<Long> missingConfiguration(Bytes block) {
    BlockSummary summary = blocks.summary(block);
    long named = summary.lastConfiguration() == summary.number() ? 0 : summary.lastConfiguration();
    return Optional.of(named).filter(_ -> lacksConfigurationFor(block));
  }

  long requiredFrom() {
    return requiredFrom;
  }

  void requireFrom(long number) {
    requiredFrom = number;
  }

  /** Records that no source has the blocks between the tip and the given block. */
  void allowSkipTo(long number) {
    unavailable = gapBelow(number);
  }

  private BlockRange gapBelow(long number) {
    return new BlockRange(tip.position().height(), number);
  }
}
