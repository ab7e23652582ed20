// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.configupdate.ConfigDecision;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.peer.follower.ChannelGossip;
import dev.hearsay.peer.follower.CommitTarget;
import dev.hearsay.peer.follower.RefusedBlockException;
import dev.hearsay.peer.history.ChannelLedger;
import dev.hearsay.peer.history.VerifiedBlocks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which blocks enter the ledger of one channel, and appends them. It trusts only what it
 * can prove from the join block:
 *
 * <ul>
 *   <li>A configuration takes effect only if it is the join block, or follows from the previous
 *       configuration by a valid update. It takes effect before the next block is accepted, as it
 *       does on every peer in the channel (channel configuration §1.1).
 *   <li>A stored ledger skips blocks only to reach the join block, or if it holds no other block.
 *   <li>Any other channel never skips a configuration. No channel skips a block that its consumer
 *       {@linkplain #requireFrom requires}.
 *   <li>A join block that contradicts the stored blocks is refused.
 * </ul>
 *
 * <p>{@link ChannelStorage} opens the ledger, {@link LedgerWriter} writes to it, {@link ChainTip}
 * tracks its last block, and {@link ConfigurationProof} checks its configurations. Judging a block
 * and resuming from the ledger stay here, because each of them needs most of this class's fields.
 *
 * <p>A process may replace its gossip node while the committer stays open, so successive nodes
 * {@link #attach} to the same committer, one at a time. Confined to the channel's loop, unless
 * noted otherwise.
 */
@InternalApi
public final class Committer implements ChannelLedger, AutoCloseable {

  private final ChannelId channel;
  private final BlockFormat format;
  private final StoredBlocks blocks;
  private final ChannelStorage storage;
  private final Ledger ledger;
  private final VerifiedBlocks verified;
  private final JoinBlock joinBlock;
  private final long joinNumber;
  private final BlockLink joinLink;
  private final ConfigurationTracker configurations;
  private final ChannelMemory memory;
  private final Consumer<CommitWarning> warnings;
  private final LedgerWriter writer;
  private final ChainTip tip;
  private final ConfigurationProof proof;
  private volatile MessageCryptoService crypto;
  private volatile long requiredFrom = BlockNumbers.HIGHEST;

  /** The blocks that a stored ledger may skip, or null if there are none. */
  private volatile @Nullable BlockRange unavailable;

  /**
   * The commit progress of the channel.
   *
   * @param height the number of the next block, unsigned
   * @param lastHash the hash of the last block, or empty if the crypto adapter does not compute
   *     hashes
   * @param lastConfig the number of the last configuration block
   */
  public record Position(long height, Bytes lastHash, long lastConfig) {}

  /**
   * Opens a channel's ledger and resumes after its last block. If the ledger is unusable, opens a
   * replacement instead.
   *
   * @throws SetupException if the ledger, or a configuration in it, cannot be used, or if the join
   *     block contradicts the ledger
   */
  public static Committer open(
      JoinBlock start, CommitPorts ports, Consumer<CommitWarning> warnings) {
    return open(start, ports, new ChannelMemory(), warnings);
  }

  /** Opens the ledger of one of several channels that share the heap. */
  public static Committer open(
      JoinBlock start, CommitPorts ports, ChannelMemory memory, Consumer<CommitWarning> warnings) {
    Bytes block = start.block();
    Committer committer =
        ChannelStorage.open(
            start,
            ports.ledgers(),
            storage -> new Committer(start, block, ports, memory, storage, warnings));
    // Lack of memory says nothing about the ledger, so it must not cause a replacement.
    Optional<String> problem = committer.reserve(committer.config());
    if (problem.isPresent()) {
      SetupException tooLarge =
          new SetupException(
              "%s: channel %s cannot be joined: %s"
                  .formatted(start.source(), start.channel(), problem.get()));
      Closer.closeAfter(tooLarge, committer);
      throw tooLarge;
    }
    return committer;
  }

  private Committer(
      JoinBlock start,
      Bytes block,
      CommitPorts ports,
      ChannelMemory memory,
      ChannelStorage storage,
      Consumer<CommitWarning> warnings) {
    this.memory = memory;
    this.crypto = ports.crypto();
    this.channel = start.channel();
    this.format = ports.format();
    this.blocks = new StoredBlocks(format);
    this.storage = storage;
    this.ledger = storage.ledger();
    this.verified = storage.verified();
    this.writer = new LedgerWriter(ledger);
    this.warnings = warnings;
    this.joinBlock = start;
    this.joinNumber = blocks.summary(block).number();
    this.joinLink = crypto.linkOf(block);
    this.configurations =
        new ConfigurationTracker(
            format,
            crypto,
            new ActiveConfiguration(format, memory.pool(), joinNumber, block, start.config()));
    this.tip =
        new ChainTip(blocks, configurations, blocks.positionAfter(block, joinNumber, crypto));
    continueFromLedger();
    this.proof =
        new ConfigurationProof(
            start, joinNumber, storage, blocks, configurations, tip.namedConfig());
  }

  // ---- Committing a block

  /** The committer while one node supplies its blocks. */
  private final class Attachment implements CommitTarget {
    private final ChannelGossip node;
    private final List<CommitListener> listeners;

    /** Blocks below this number may have been verified before the last configuration update. */
    private long staleBelow;

    /** The number of the last discarded block, whose valid version peers may have, or 0. */
    private long discarded;

    Attachment(ChannelGossip node, List<CommitListener> listeners) {
      this.node = node;
      this.listeners = List.copyOf(listeners);
    }

    @Override
    public long height() {
      return position().height();
    }

    @Override
    public Bytes lastHash() {
      return position().lastHash();
    }

    @Override
    public Optional<Bytes> read(long number) {
      return verified.read(number);
    }

    @Override
    public boolean maySkipTo(long number, Bytes block) {
      if (isBelow(requiredFrom, number)) {
        return false;
      }
      if (!isStored()) {
        return height() != discarded && !lacksConfigurationFor(block);
      }
      return new BlockRange(height(), number).equals(unavailable)
          && (number == joinNumber
              ? crypto.linkOf(block).equals(joinLink)
              : !lacksConfigurationFor(block));
    }

    @Override
    public RequiredBlocks required(Optional<Bytes> afterGap) {
      if (isStored()) {
        return RequiredBlocks.ALL;
      }
      long configuration =
          afterGap
              .filter(block -> isBelow(height(), requiredFrom))
              .filter(Committer.this::lacksConfigurationFor)
              .map(Committer.this::configurationBefore)
              .orElse(BlockNumbers.HIGHEST);
      return new RequiredBlocks(lower(requiredFrom, configuration), /* hasLedger= */ false);
    }

    /** {@inheritDoc} The node must already have verified the block's signatures. */
    @Override
    public Preparation prepare(long number, Bytes block) {
      BlockLink link = crypto.linkOf(block);
      Optional<String> problem = problemWith(number, block, link);
      if (problem.isPresent()) {
        discarded = number;
        return new Discarded(
            "block %s: %s".formatted(Long.toUnsignedString(number), problem.get()));
      }
      if (number == joinNumber && !link.equals(joinLink)) {
        SetupException fork =
            new ForeignChainException(joinBlock, ledger, number, "does not match");
        throw new RefusedBlockException(String.valueOf(fork.getMessage()));
      }
      if (configurations.catchUp(number)) {
        tip.moveTo(new Position(height(), lastHash(), configurations.activeNumber()));
        markStale();
      }
      Optional<ConfigDecision> decision = configurations.validate(number, block);
      if (decision.isPresent() && decision.get().adopted().isEmpty()) {
        requirePreviousConfiguration(number, block);
      }
      Optional<ChannelConfig> config = decision.flatMap(found -> accepted(number, found));
      Runnable append = () -> commit(number, block, link, decision.isPresent(), config);
      return config.isEmpty()
          ? new Ready(append)
          : new Pending(apply(number, config.get()), append);
    }

    private Optional<String> problemWith(long number, Bytes block, BlockLink link) {
      if (number != height()) {
        return number == joinNumber ? Optional.empty() : staleSignatures(number, block);
      }
      return link.follows(number, lastHash())
          ? staleSignatures(number, block)
          : Optional.of("its previous hash does not match the ledger's last block");
    }

    private Optional<String> staleSignatures(long number, Bytes block) {
      return isBelow(number, staleBelow)
              && crypto.verifyBlock(channel, number, block)
                  instanceof BlockVerdict.Refused(var detail)
          ? Optional.of(detail)
          : Optional.empty();
    }

    private void markStale() {
      staleBelow =
          higher(
              staleBelow, node.view().channel(channel).map(ChannelView::provenHeight).orElse(0L));
    }

    private CompletionStage<Void> apply(long number, ChannelConfig config) {
      Optional<String> problem =
          StoredBlocks.isNewer(config, config()) ? reserve(config) : Optional.empty();
      if (problem.isPresent()) {
        return leave(refusal(number, problem.get()));
      }
      markStale();
      try {
        return configurations
            .apply(config, node)
            .exceptionally(failure -> {
              cancelReservation();
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              if (cause != null && cause.getCause() instanceof AdapterException adapter) {
                throw adapter; // A stalled channel would keep serving under the old configuration.
              }
              throw cause instanceof IllegalArgumentException
                  ? refusal(number, cause.getMessage())
                  : new CompletionException(cause);
            });
      } catch (IllegalArgumentException unusable) {
        cancelReservation();
        throw refusal(number, unusable.getMessage());
      }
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
     * @throws LedgerWriteException if the ledger cannot store the block; see {@link #recover}
     */
    private void commit(
        long number,
        Bytes block,
        BlockLink link,
        boolean isConfigBlock,
        Optional<ChannelConfig> config) {
      BlockSummary summary = blocks.summary(block);
      BlockRange skipped = new BlockRange(height(), number);
      boolean wasMember = isMember();
      config.ifPresent(next -> {
        configurations.committed(number, block, next);
        markStale();
      });
      if (isStored() && number != ledger.height()) {
        verified.restartAt(number);
      }
      tip.moveTo(
          new Position(number + 1, link.hash(), isConfigBlock ? number : position().lastConfig()));
      if (wasMember && !isMember()) {
        warnings.accept(new CommitWarning.Removed(number, crypto.self().org()));
      }
      tip.recordNamedConfig(summary).ifPresent(warnings);
      writer.announce(
          number, () -> listeners.forEach(listener -> announce(listener, skipped, block)));
      boolean configures = configurations.activeNumber() == number;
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
  }

  private Optional<String> reserve(ChannelConfig newest) {
    return memory.reserve(joinBlock.config(), newest);
  }

  /** Releases a configuration that has not taken effect. */
  private void cancelReservation() {
    memory.revert(joinBlock.config(), config());
  }

  private Optional<ChannelConfig> accepted(long number, ConfigDecision decision) {
    switch (decision) {
      case ConfigDecision.Accepted ignored -> {}
      case ConfigDecision.Ignored(String reason) ->
          warnings.accept(new CommitWarning.Ignored(number, reason));
      case ConfigDecision.Refused(String reason) -> throw refusal(number, reason);
    }
    return decision.adopted();
  }

  /**
   * Stops at an update that cannot be judged because a stored ledger has skipped the previous one.
   */
  private void requirePreviousConfiguration(long number, Bytes block) {

    if (lacksConfigurationFor(block) && tip.isNamedConfigMissing()) {
      throw refusal(
          number,
          "the node has missed the configuration in block %1$s; download that block with 'peer channel fetch %1$s' and use it as the join block"
              .formatted(Long.toUnsignedString(tip.namedConfig())));
    }
  }

  private RefusedBlockException refusal(long number, @Nullable String reason) {
    return new RefusedBlockException(
        "block %s of channel '%s' has a configuration that was rejected: %s"
            .formatted(Long.toUnsignedString(number), channel, reason));
  }

  // ---- Resuming after a restart

  /**
   * Prepares a gossip node to verify the next blocks. The node then joins the channel with {@link
   * #config()}. The previous node must no longer pass blocks to this committer.
   *
   * @param nodeCrypto the crypto service of the new node
   * @param listeners the listeners to notify of blocks committed from now on
   * @return the target to which the node passes its blocks
   * @throws IllegalArgumentException if the crypto service cannot use a stored configuration
   * @throws SetupException if a stored configuration does not follow from the join block
   */
  public CommitTarget attach(
      ChannelGossip node, MessageCryptoService nodeCrypto, List<CommitListener> listeners) {
    crypto = nodeCrypto;
    configurations.use(nodeCrypto);
    proof.check(position().lastConfig(), warnings);
    if (joinNumber != 0 && height() == joinNumber + 1 && (isNew() || !isStored())) {
      listeners.forEach(listener -> listener.startsAfter(channel, joinNumber));
    }
    return new Attachment(node, listeners);
  }

  /**
   * Returns whether backfilling has closed the gap above the join block, so that the next call to
   * {@link #attach} checks the configurations after that gap. Thread-safe.
   */
  public boolean canProveConfigurations() {
    return proof.isDue();
  }

  /**
   * Recovers from a {@link LedgerWriteException} and resumes after the last block that is still in
   * the ledger.
   *
   * @throws LedgerWriteException if blocks still cannot be stored
   */
  public void recover() {
    writer.recover();
    if (!isBelow(verified.first(), ledger.height())) {
      verified.restartAt(new VerifiedBlocks(ledger).first()); // A skip may have been lost.
    }
    continueFromLedger();
  }

  private void continueFromLedger() {
    StoredChain chain = new StoredChain(ledger, crypto);
    chain.requireSameChain(joinBlock, joinNumber, joinLink);
    ledger
        .configuration()
        .ifPresent(block -> {
          long number = blocks.summary(block).number();
          ChannelConfig stored = blocks.configuration(block).orElseThrow();
          chain.requireSameOrder(joinBlock, joinNumber, number, stored);
          configurations.resume(number, block, stored, ledger.height());
          tip.moveTo(blocks.positionAfter(block, number, crypto));
        });
    tip.moveToEndOf(ledger, crypto);
  }

  /**
   * Checks that another join block does not contradict the stored blocks. Thread-safe.
   *
   * @throws ForeignChainException if it does
   */
  public void requireSameChain(JoinBlock other) {
    Bytes block = other.block();
    new StoredChain(ledger, crypto)
        .requireSameChain(other, blocks.summary(block).number(), crypto.linkOf(block));
  }

  // ---- State. These methods are thread-safe.

  @Override
  public ChannelConfig config() {
    return configurations.newest().config();
  }

  /** Returns whether a configuration lists the local organization as a member of the channel. */
  public boolean isMember(ChannelConfig config) {
    return configurations.isMember(config);
  }

  @Override
  public boolean isMember() {
    return configurations.isMember();
  }

  @Override
  public OrderingService orderers() {
    return configurations.newest().orderers();
  }

  /** Returns whether the channel's newest configuration lists an orderer to fetch blocks from. */
  public boolean hasOrderers() {
    return !orderers().orderers().isEmpty();
  }

  @Override
  public long height() {
    return position().height();
  }

  @Override
  public long joinNumber() {
    return joinNumber;
  }

  @Override
  public Optional<Bytes> joinBlock() {
    try {
      return Optional.of(joinBlock.block());
    } catch (SetupException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public boolean isNew() {
    return isStored()
        && height() == joinNumber + 1
        && !isBelow(ledger.first(), lower(joinNumber, ledger.height()));
  }

  @Override
  public boolean lacksConfigurationFor(Bytes block) {
    return isBelow(position().lastConfig(), blocks.summary(block).lastConfiguration())
        && !format.configSequence(block).equals(Optional.of(config().sequence() + 1));
  }

  @Override
  public long configurationBefore(Bytes block) {
    BlockSummary summary = blocks.summary(block);
    return summary.lastConfiguration() == summary.number() ? 0 : summary.lastConfiguration();
  }

  @Override
  public long requiredFrom() {
    return requiredFrom;
  }

  /** Sets the lowest block number that the consumer needs. By default, there is no consumer. */
  public void requireFrom(long number) {
    requiredFrom = number;
  }

  @Override
  public void allowSkipTo(long number) {
    unavailable = new BlockRange(height(), number);
  }

  /** Returns the commit progress of the channel. */
  public Position position() {
    return tip.position();
  }

  /** Returns whether blocks are stored at all. */
  @Override
  public boolean isStored() {
    return storage.isStored();
  }

  /** Returns why blocks are not stored although they should be, or an empty string. */
  public String storageProblem() {
    return storage.problem();
  }

  /** Returns whether a stored ledger starts later than the block after the genesis block. */
  public boolean lacksOldBlocks() {
    boolean isEmpty = ledger.first() == ledger.height();
    return isStored() && isBelow(1, isEmpty ? height() : ledger.first());
  }

  /** Returns the ledger if it can be backfilled, or empty otherwise. */
  public Optional<BackfillableLedger> backfillable() {
    return storage.backfillable();
  }

  /** Reports a block as committed again, or returns false if the block is not stored. */
  public boolean replay(long number, CommitListener listener) {
    Optional<Bytes> stored = verified.read(number);
    stored.ifPresent(block ->
        listener.committed(blocks.summary(block), crypto.linkOf(block).hash(), block.length()));
    return stored.isPresent();
  }

  /** Returns the stored blocks that may be served to other peers. */
  public VerifiedBlocks verified() {
    return verified;
  }

  /**
   * Returns the number of the first stored block, or empty if there is none. Block 0 is not counted
   * until all blocks are verified, because callers take it as the sign of a complete ledger.
   */
  public OptionalLong firstStored() {
    long first = higher(ledger.first(), lower(verified.first(), 1));
    return isBelow(first, ledger.height()) ? OptionalLong.of(first) : OptionalLong.empty();
  }

  /** Closes the ledger. No node may pass blocks to this committer afterward. */
  @Override
  public void close() {
    try (ledger) {
      memory.release(channel);
      configurations.release();
    }
  }
}
