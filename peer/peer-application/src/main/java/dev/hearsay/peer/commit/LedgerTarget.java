// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.judge.BlockJudge;
import dev.hearsay.application.judge.CommitWarning;
import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.application.judge.UpdateJudge;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Appends the blocks that one node supplies to the ledger, once {@link BlockJudge} and {@link
 * UpdateJudge} have accepted them. Confined to the channel's loop.
 */
final class LedgerTarget implements CommitTarget {
  private final ChannelId channel;
  private final JoinPoint join;
  private final ChannelStorage storage;
  private final Ledger ledger;
  private final StoredBlocks blocks;
  private final ConfigurationTracker configurations;
  private final ChainTip tip;
  private final GapRules gaps;
  private final LedgerWriter writer;
  private final ChannelMemory memory;
  private final Consumer<CommitWarning> warnings;
  private final ChannelGossip node;
  private final MessageCryptoService crypto;
  private final List<CommitListener> listeners;
  private final BlockJudge judge;
  private final UpdateJudge updates;

  /** The number of the last discarded block, whose valid version peers may have, or 0. */
  private long discarded;

  /** The parts of a channel that remain when its node is replaced. */
  record Channel(
      JoinPoint join,
      ChannelStorage storage,
      StoredBlocks blocks,
      ConfigurationTracker configurations,
      ChainTip tip,
      GapRules gaps,
      LedgerWriter writer,
      ChannelMemory memory,
      Consumer<CommitWarning> warnings) {}

  LedgerTarget(
      Channel open,
      ChannelGossip node,
      MessageCryptoService crypto,
      List<CommitListener> listeners) {
    this.channel = open.join().block().channel();
    this.join = open.join();
    this.storage = open.storage();
    this.ledger = storage.ledger();
    this.blocks = open.blocks();
    this.configurations = open.configurations();
    this.tip = open.tip();
    this.gaps = open.gaps();
    this.writer = open.writer();
    this.memory = open.memory();
    this.warnings = open.warnings();
    this.node = node;
    this.crypto = crypto;
    this.listeners = List.copyOf(listeners);
    this.judge = new BlockJudge(node, crypto);
    this.updates = new UpdateJudge(configurations, judge, node, warnings);
  }

  @Override
  public long height() {
    return tip.position().height();
  }

  @Override
  public Bytes lastHash() {
    return tip.position().lastHash();
  }

  @Override
  public Optional<Bytes> read(long number) {
    return storage.verified().read(number);
  }

  @Override
  public boolean maySkipTo(long number, Bytes block) {
    boolean awaitsValidCopy = !storage.isStored() && height() == discarded;
    return !awaitsValidCopy && gaps.maySkipTo(number, block, crypto);
  }

  @Override
  public RequiredBlocks required(Optional<Item> afterGap) {
    return gaps.required(afterGap.map(Item::block));
  }

  /** {@inheritDoc} The node must already have verified the block's signatures. */
  @Override
  public Preparation prepare(long number, Bytes block) {
    BlockLink link = crypto.linkOf(block);
    // A ledger that skips to its join block trusts that block because of its hash.
    Optional<String> problem =
        number != height() && number == join.number()
            ? Optional.empty()
            : judge.problemWith(number, block, link, this);
    if (problem.isPresent()) {
      discarded = number;
      return new Discarded("block %s: %s".formatted(Long.toUnsignedString(number), problem.get()));
    }
    if (number == join.number() && !link.equals(join.link())) {
      SetupException fork =
          new ForeignChainException(join.block(), ledger, number, "does not match");
      throw new RefusedBlockException(String.valueOf(fork.getMessage()));
    }
    if (configurations.catchUp(number)) {
      tip.adoptActiveConfiguration();
      judge.requireReverification();
    }
    Optional<ConfigDecision> decision = configurations.validate(number, block);
    if (decision.isPresent() && decision.get().adopted().isEmpty()) {
      requirePreviousConfiguration(number, block);
    }
    Optional<ChannelConfig> config = decision.flatMap(found -> updates.accepted(number, found));
    Runnable append = () -> commit(number, block, link, decision.isPresent(), config);
    return config.isEmpty() ? new Ready(append) : new Pending(apply(number, config.get()), append);
  }

  private CompletionStage<Void> apply(long number, ChannelConfig config) {
    Optional<String> problem =
        ConfigurationTracker.isNewer(config, configurations.newest().config())
            ? reserve(config)
            : Optional.empty();
    return problem.isPresent()
        ? leave(updates.refusal(number, problem.get()))
        : updates.apply(number, config, this::cancelReservation);
  }

  /** Fails once the node has left, because it must not serve under the old configuration. */
  private CompletionStage<Void> leave(RefusedBlockException reason) {
    // Leaving fails if the node is not in the channel, which is the desired state.
    return node.leave()
        .exceptionally(gone -> null)
        .thenCompose(left -> CompletableFuture.failedStage(reason));
  }

  /**
   * Appends a block, which may not be durable until the next call to {@link #force}.
   *
   * @param config the configuration that takes effect with the block, if any
   * @throws LedgerWriteException if the ledger cannot store the block; see {@link
   *     Committer#recover}
   */
  private void commit(
      long number,
      Bytes block,
      BlockLink link,
      boolean isConfigBlock,
      Optional<ChannelConfig> config) {
    BlockSummary summary = blocks.summary(block);
    BlockRange skipped = new BlockRange(height(), number);
    boolean wasMember = configurations.isMember();
    config.ifPresent(next -> updates.committed(number, block, next));
    if (wasMember && !configurations.isMember()) {
      warnings.accept(new CommitWarning.Removed(number, updates.node().view().org()));
    }
    if (storage.isStored() && number != ledger.height()) {
      storage.verified().restartAt(number);
    }
    tip.append(summary, link.hash(), isConfigBlock).ifPresent(warnings);
    writer.announce(
        number, () -> listeners.forEach(listener -> announce(listener, skipped, block)));
    boolean configures = configurations.activeNumber() == number;
    // A block below the active configuration must not change the ledger's configuration.
    boolean isOutdated = isBelow(number, configurations.activeNumber());
    writer.append(
        number,
        isOutdated || (isConfigBlock && !configures)
            ? () -> ledger.appendInvalidConfiguration(number, block)
            : () -> ledger.append(number, block, configures),
        () -> listeners.forEach(each -> each.committed(summary, link.hash(), block.length())));
  }

  private void announce(CommitListener listener, BlockRange before, Bytes block) {
    if (before.from() != before.to()) {
      listener.skipped(channel, before);
    }
    listener.committing(channel, before.to(), block);
  }

  @Override
  public void force() {
    writer.force();
  }

  private Optional<String> reserve(ChannelConfig newest) {
    return memory.reserve(join.block().config(), newest);
  }

  /** Releases a configuration that has not taken effect. */
  private void cancelReservation() {
    memory.revert(join.block().config(), configurations.newest().config());
  }

  /**
   * Stops at an update that cannot be judged because a stored ledger has skipped the previous one.
   */
  private void requirePreviousConfiguration(long number, Bytes block) {
    if (gaps.lacksConfigurationFor(block) && tip.isNamedConfigMissing()) {
      throw updates.refusal(
          number,
          "the node has missed the configuration in block %1$s; download that block with 'peer channel fetch %1$s' and use it as the join block"
              .formatted(Long.toUnsignedString(tip.namedConfig())));
    }
  }
}
