// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.judge.ActiveConfiguration;
import dev.hearsay.application.judge.CommitWarning;
import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.peer.history.ChannelLedger;
import dev.hearsay.peer.history.VerifiedBlocks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Keeps the ledger of one channel. It trusts only what it can prove from the join block:
 *
 * <ul>
 *   <li>A configuration takes effect only if it is the join block, or follows from the previous
 *       configuration by a valid update. It takes effect before the next block is accepted, as it
 *       does on every peer in the channel (channel configuration §1.1).
 *   <li>A join block that contradicts the stored blocks is refused.
 * </ul>
 *
 * <p>This class opens the ledger and resumes after its last block. {@link LedgerTarget} then
 * appends the accepted blocks, {@link GapRules} decides which blocks may be skipped, and {@link
 * ConfigurationProof} checks the stored configurations.
 *
 * <p>A process may replace its gossip node while the committer stays open, so successive nodes
 * {@link #attach} to the same committer, one at a time. Confined to the channel's loop, unless
 * noted otherwise.
 */
@InternalApi
public final class Committer implements ChannelLedger, AutoCloseable {

  private final ChannelId channel;
  private final StoredBlocks blocks;
  private final ChannelStorage storage;
  private final Ledger ledger;
  private final VerifiedBlocks verified;
  private final JoinPoint join;
  private final ConfigurationTracker configurations;
  private final ChannelMemory memory;
  private final Consumer<CommitWarning> warnings;
  private final LedgerWriter writer;
  private final ChainTip tip;
  private final GapRules gaps;
  private final ConfigurationProof proof;
  private volatile MessageCryptoService crypto;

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
    Optional<String> problem = memory.reserve(start.config(), committer.config());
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
    BlockFormat format = ports.format();
    this.blocks = new StoredBlocks(format);
    this.storage = storage;
    this.ledger = storage.ledger();
    this.verified = storage.verified();
    this.writer = new LedgerWriter(ledger);
    this.warnings = warnings;
    long joinNumber = blocks.summary(block).number();
    this.join = new JoinPoint(start, joinNumber, crypto.linkOf(block));
    this.configurations =
        new ConfigurationTracker(
            format,
            crypto,
            new ActiveConfiguration(format, memory.pool(), joinNumber, block, start.config()),
            /* mayLeave= */ true);
    this.tip =
        new ChainTip(blocks, configurations, blocks.positionAfter(block, joinNumber, crypto));
    this.gaps = new GapRules(join, storage, format, configurations, tip);
    continueFromLedger();
    this.proof =
        new ConfigurationProof(start, joinNumber, storage, configurations, tip.namedConfig());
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
    listeners.forEach(listener -> listener.startsAt(channel, height(), verified));
    return new LedgerTarget(
        new LedgerTarget.Channel(
            join, storage, blocks, configurations, tip, gaps, writer, memory, warnings),
        node,
        nodeCrypto,
        listeners);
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
    chain.requireSameChain(join.block(), join.number(), join.link());
    ledger
        .configuration()
        .ifPresent(block -> {
          long number = blocks.summary(block).number();
          ChannelConfig stored = blocks.configuration(block).orElseThrow();
          chain.requireSameOrder(join.block(), join.number(), number, stored);
          configurations.resume(number, block, stored, ledger.height());
          tip.resumeAfterConfiguration(block, number, crypto);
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
    return join.number();
  }

  @Override
  public Optional<Bytes> joinBlock() {
    try {
      return Optional.of(join.block().block());
    } catch (SetupException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public boolean isNew() {
    return isStored()
        && height() == join.number() + 1
        && !isBelow(ledger.first(), lower(join.number(), ledger.height()));
  }

  @Override
  public Optional<Long> missingConfiguration(Bytes block) {
    return gaps.missingConfiguration(block);
  }

  @Override
  public long requiredFrom() {
    return gaps.requiredFrom();
  }

  /** Sets the lowest block number that the consumer needs. By default, there is no consumer. */
  public void requireFrom(long number) {
    gaps.requireFrom(number);
  }

  @Override
  public void allowSkipTo(long number) {
    gaps.allowSkipTo(number);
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
