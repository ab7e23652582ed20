// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits the blocks of one channel in order. The configuration in a block takes effect before the
 * next block is accepted, as it does on every peer in the channel (channel configuration §1.1). For
 * each block, the caller:
 *
 * <ol>
 *   <li>calls {@link #validate}, which checks the hash chain and any configuration update;
 *   <li>applies the resulting {@link ChannelChange} to the node and waits for the change to
 *       complete;
 *   <li>calls {@link #commit}, which appends the block to the ledger.
 * </ol>
 *
 * <p>A process may replace its gossip node while the committer stays open, so successive nodes
 * {@link #attach} to the same committer, one at a time. Unless noted otherwise, the committer's
 * methods must not be called concurrently.
 */
@InternalApi
public final class Committer implements AutoCloseable {

  private final ChannelId channel;
  private final StoredBlocks blocks;
  private final Ledger ledger;
  private final boolean backfills;
  private final JoinBlock joinBlock;
  private final long joinNumber;
  private final ConfigurationTracker configurations;
  private final Consumer<CommitWarning> warnings;
  private MessageCryptoService crypto;
  private List<CommitListener> listeners = List.of();

  private volatile Runnable watcher = () -> {};

  /** The action that retries the last failed append, or null if no append needs to be retried. */
  private @Nullable Runnable unstored;

  /** The ledger height at which {@link #unstored} was first attempted. */
  private long unstoredAt;

  /**
   * The number of the last configuration block that was reported missing, or 0 if there is none.
   */
  private long reportedMissing;

  /** The number of the configuration block that the last block refers to. */
  private volatile long referencedConfig;

  private volatile Position position;

  /**
   * The commit progress of the channel.
   *
   * @param height the number of the next block, unsigned
   * @param lastHash the hash of the last block, or empty if the crypto adapter does not compute
   *     hashes
   * @param lastConfig the number of the last configuration block
   */
  public record Position(long height, Bytes lastHash, long lastConfig) {}

  /** A change that the node must apply before a block is committed. */
  public sealed interface ChannelChange {
    /** No change is needed. */
    record None() implements ChannelChange {}

    /** The node must rejoin the channel with this configuration. */
    record Reconfigure(ChannelConfig config) implements ChannelChange {}

    /** The node must leave the channel because its organization was removed. */
    record Leave() implements ChannelChange {}
  }

  /** A block that has passed {@link #validate}. */
  public static final class ValidatedBlock {
    private final long number;
    private final Bytes block;
    private final BlockSummary summary;
    private final Bytes hash;
    private boolean isConfigBlock;
    private @Nullable ChannelConfig config;
    private ChannelChange change = new ChannelChange.None();

    private ValidatedBlock(long number, Bytes block, BlockSummary summary, Bytes hash) {
      this.number = number;
      this.block = block;
      this.summary = summary;
      this.hash = hash;
    }

    /** Returns the change that the node must apply before the block is committed. */
    public ChannelChange change() {
      return change;
    }
  }

  /**
   * Opens a channel's ledger and resumes after its last block. If the ledger is unusable, opens a
   * replacement instead.
   *
   * @throws SetupException if the ledger, or a configuration in it, cannot be used
   */
  public static Committer open(JoinBlock start, CommitPorts ports) {
    return open(start, ports, new CommitWarningLog(start.channel()));
  }

  /**
   * Opens a ledger like {@link #open(JoinBlock, CommitPorts)}, but sends warnings to a consumer
   * instead of the log.
   */
  public static Committer open(
      JoinBlock start, CommitPorts ports, Consumer<CommitWarning> warnings) {
    Bytes block = start.block();
    try {
      return open(start, block, ports, ports.ledgers().open(start), warnings);
    } catch (SetupException unusable) {
      return open(start, block, ports, ports.ledgers().replace(start, unusable), warnings);
    }
  }

  private static Committer open(
      JoinBlock start,
      Bytes block,
      CommitPorts ports,
      Ledger ledger,
      Consumer<CommitWarning> warnings) {
    try {
      return new Committer(start, block, ports, ledger, warnings);
    } catch (RuntimeException unusable) {
      ledger.close();
      throw unusable;
    }
  }

  private Committer(
      JoinBlock start,
      Bytes block,
      CommitPorts ports,
      Ledger ledger,
      Consumer<CommitWarning> warnings) {
    this.crypto = ports.crypto();
    this.channel = start.channel();
    this.blocks = new StoredBlocks(ports.format());
    this.ledger = ledger;
    this.backfills = ports.ledgers().backfills();
    this.warnings = warnings;
    this.joinBlock = start;
    this.joinNumber = blocks.summary(block).number();
    this.configurations =
        new ConfigurationTracker(
            ports.format(),
            crypto,
            new ActiveConfiguration(ports.format(), joinNumber, block, start.config()));
    this.position = after(block, joinNumber);
    continueFromLedger();
  }

  // ---- Committing a block

  /**
   * Validates the next block. The node must already have verified its orderer signatures.
   *
   * @param number the block number: {@link Position#height}, or higher if the blocks in between
   *     were skipped
   * @throws RefusedBlockException if the block does not continue the hash chain or contains a
   *     configuration that is not allowed; the ledger stops before this block
   */
  public ValidatedBlock validate(long number, Bytes block) {
    BlockLink link = crypto.linkOf(block);
    ValidatedBlock next = new ValidatedBlock(number, block, blocks.summary(block), link.hash());
    requireContinuation(next.summary.number(), link);
    if (configurations.catchUp(number)) {
      position =
          new Position(position.height(), position.lastHash(), configurations.activeNumber());
    }
    Optional<ConfigDecision> decision = configurations.validate(number, block);
    next.isConfigBlock = decision.isPresent();
    decision
        .flatMap(found -> accepted(next, found))
        .ifPresent(config -> {
          next.config = config;
          next.change = changeFor(next, config);
        });
    return next;
  }

  /**
   * Appends a block after its {@link ChannelChange} has been applied. The block may not be durable
   * until the next call to {@link #force}.
   *
   * @throws LedgerWriteException if the ledger cannot store the block; see {@link #recover}
   */
  public void commit(ValidatedBlock next) {
    long number = next.number;
    boolean isWatched = next.config != null || number != position.height();
    configurations.committed(number, next.block, next.config);
    long stated = next.summary.number();
    position =
        new Position(stated + 1, next.hash, next.isConfigBlock ? stated : position.lastConfig());
    warnOfRemoval(next);
    warnOfMissingConfiguration(next.summary);
    listeners.forEach(listener -> listener.committing(channel, number, next.block));
    boolean configures = configurations.activeNumber() == number;
    boolean isOutdated = BlockNumbers.isBelow(number, configurations.activeNumber());
    if (isOutdated || (next.isConfigBlock && !configures)) {
      append(() -> ledger.appendInvalidConfiguration(number, next.block));
    } else {
      append(() -> ledger.append(number, next.block, configures));
    }
    listeners.forEach(listener -> listener.committed(next.summary, next.hash, next.block.length()));
    if (isWatched) {
      watcher.run();
    }
  }

  /**
   * Makes all committed blocks durable.
   *
   * @throws LedgerWriteException if the ledger cannot store them
   */
  public void force() {
    write(ledger::force);
  }

  /**
   * Creates the exception that stops the ledger from committing a block whose configuration is
   * unusable.
   */
  public RefusedBlockException refusal(ValidatedBlock block, String reason) {
    return new RefusedBlockException(
        "block %s of channel '%s' has a configuration that was rejected: %s"
            .formatted(Long.toUnsignedString(block.number), channel, reason));
  }

  private void requireContinuation(long number, BlockLink link) {
    if (link.isKnown()
        && number == position.height()
        && !link.previousHash().equals(position.lastHash())
        && !(number == 1 && link.hasZerosAsPrevious())) {
      throw new RefusedBlockException(
          "block %s of channel '%s' does not extend the ledger: its previous hash does not match"
              .formatted(Long.toUnsignedString(number), channel));
    }
  }

  private Optional<ChannelConfig> accepted(ValidatedBlock block, ConfigDecision decision) {
    switch (decision) {
      case ConfigDecision.Accepted ignored -> {}
      case ConfigDecision.Unproven(var config, String reason) ->
          warnings.accept(new CommitWarning.Unproven(block.number, reason));
      case ConfigDecision.Ignored(String reason) ->
          warnings.accept(new CommitWarning.Ignored(block.number, reason));
      case ConfigDecision.Refused(String reason) -> throw refusal(block, reason);
    }
    return decision.adopted();
  }

  private ChannelChange changeFor(ValidatedBlock block, ChannelConfig config) {
    try {
      return configurations.prepare(config);
    } catch (IllegalArgumentException unusable) {
      throw refusal(block, String.valueOf(unusable.getMessage()));
    }
  }

  private void warnOfRemoval(ValidatedBlock block) {
    if (block.change instanceof ChannelChange.Leave) {
      warnings.accept(new CommitWarning.Removed(block.number, crypto.self().org()));
    }
  }

  /**
   * Warns if a configuration block is missing. The omission can be detected because each block
   * refers to the most recent configuration block.
   */
  private void warnOfMissingConfiguration(BlockSummary block) {
    long expected = block.lastConfiguration();
    referencedConfig = expected;
    if (BlockNumbers.isBelow(position.lastConfig(), expected) && expected != reportedMissing) {
      reportedMissing = expected;
      warnings.accept(new CommitWarning.MissingConfiguration(block.number(), expected));
    }
  }

  /**
   * Appends a block. If the disk is full, the block is retained until {@link #recover} succeeds.
   */
  private void append(Runnable append) {
    unstored = append;
    unstoredAt = ledger.height();
    write(append);
    unstored = null;
  }

  private static void write(Runnable action) {
    try {
      action.run();
    } catch (UncheckedIOException failure) {
      throw new LedgerWriteException(failure);
    }
  }

  // ---- Resuming after a restart

  /**
   * Prepares a new gossip node to verify the next blocks. The node then joins the channel with
   * {@link #config()}. The previous node must no longer pass blocks to this committer.
   *
   * @param nodeCrypto the crypto service of the new node
   * @param observers the listeners to notify of blocks committed from now on
   * @throws IllegalArgumentException if the crypto service cannot use a stored configuration
   */
  public void attach(MessageCryptoService nodeCrypto, List<CommitListener> observers) {
    crypto = nodeCrypto;
    listeners = List.copyOf(observers);
    configurations.use(nodeCrypto);
    configurations.revalidate(configurationsAfter(configurations.activeNumber()), ledger, warnings);
  }

  /**
   * Recovers from a {@link LedgerWriteException} and resumes after the last block that is still in
   * the ledger.
   *
   * @throws LedgerWriteException if blocks still cannot be stored
   */
  public void recover() {
    // If the failed write lost earlier blocks, appending this one would leave a gap.
    if (unstored != null && ledger.height() == unstoredAt) {
      write(unstored);
    }
    unstored = null;
    force();
    continueFromLedger();
  }

  private void continueFromLedger() {
    ledger
        .configuration()
        .ifPresent(block -> {
          long number = blocks.summary(block).number();
          ChannelConfig stored = blocks.configuration(block).orElseThrow();
          configurations.resume(number, block, stored, ledger.height());
          position = after(block, number);
        });
    continueAfterLastBlock();
  }

  private void continueAfterLastBlock() {
    ledger
        .read(ledger.height() - 1)
        .ifPresent(last -> {
          long named = blocks.summary(last).lastConfiguration();
          referencedConfig = named;
          long known = position.lastConfig();
          boolean isStored = BlockNumbers.isBelow(known, named) && ledger.read(named).isPresent();
          position = after(last, isStored ? named : known);
        });
  }

  private Position after(Bytes block, long lastConfig) {
    return new Position(
        blocks.summary(block).number() + 1, crypto.linkOf(block).hash(), lastConfig);
  }

  /**
   * Returns the numbers of the stored configuration blocks after {@code number}, in ascending
   * order.
   */
  private List<Long> configurationsAfter(long number) {
    List<Long> later = new ArrayList<>();
    long next = position.lastConfig();
    while (BlockNumbers.isBelow(number, next)) {
      later.addFirst(next);
      long before = next - 1;
      next =
          ledger
              .read(before)
              .map(block -> BlockNumbers.lower(before, blocks.summary(block).lastConfiguration()))
              .orElse(number);
    }
    return later;
  }

  // ---- Old blocks, and blocks that arrive while the node is outside the channel

  /**
   * Sets the action to run after a block that follows a gap or changes the configuration. The
   * action runs on the committing thread, so it must return quickly. Thread-safe.
   */
  public void watch(Runnable action) {
    watcher = action;
  }

  /** Returns the ledger if it is to be backfilled, or empty otherwise. Thread-safe. */
  public Optional<BackfillableLedger> backfillable() {
    return backfills && ledger instanceof BackfillableLedger older
        ? Optional.of(older)
        : Optional.empty();
  }

  /** Returns the join block if it has the given number and can still be read. Thread-safe. */
  public Optional<Bytes> joinBlock(long number) {
    try {
      return number == joinNumber ? Optional.of(joinBlock.block()) : Optional.empty();
    } catch (SetupException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether a block has referred to a configuration block that was skipped, and the ledger
   * now has every block needed to validate that configuration. Thread-safe.
   *
   * @param first the number of the ledger's first block
   */
  public boolean hasMissedConfiguration(long first) {
    long known = position.lastConfig();
    return BlockNumbers.isBelow(known, referencedConfig) && !BlockNumbers.isBelow(known + 1, first);
  }

  /**
   * Validates the configuration blocks that were skipped and have since been backfilled.
   *
   * @return the change that the node must apply
   * @throws IllegalArgumentException if the crypto service cannot use one of the configurations
   */
  public ChannelChange adoptMissedConfigurations() {
    if (!hasMissedConfiguration(ledger.first())) {
      return new ChannelChange.None(); // The caller saw the ledger before its latest gap.
    }
    ChannelConfig before = config();
    continueAfterLastBlock();
    referencedConfig = position.lastConfig();
    configurations.revalidate(configurationsAfter(configurations.activeNumber()), ledger, warnings);
    if (config().equals(before)) {
      return new ChannelChange.None();
    }
    watcher.run();
    if (isMember()) {
      return new ChannelChange.Reconfigure(config());
    }
    return isMember(before) ? new ChannelChange.Leave() : new ChannelChange.None();
  }

  // ---- State

  /** Returns the newest known configuration, which a node uses to join the channel. Thread-safe. */
  public ChannelConfig config() {
    return configurations.newest().config();
  }

  /** Returns whether a configuration lists the local organization as a member of the channel. */
  public boolean isMember(ChannelConfig config) {
    return configurations.isMember(config);
  }

  /** Returns whether the newest known configuration lists the local organization. Thread-safe. */
  public boolean isMember() {
    return configurations.isMember();
  }

  /** Returns the commit progress of the channel. Thread-safe. */
  public Position position() {
    return position;
  }

  /**
   * Returns the number of the first stored block, or empty if no blocks are stored. Thread-safe.
   */
  public OptionalLong firstStored() {
    long first = ledger.first();
    return first == ledger.height() ? OptionalLong.empty() : OptionalLong.of(first);
  }

  /** Returns the orderers in the newest configuration. Thread-safe. */
  public OrderingService orderers() {
    return configurations.newest().orderers();
  }

  /** Returns a stored block, or empty if it is not in the ledger. Thread-safe. */
  public Optional<Bytes> read(long number) {
    return ledger.read(number);
  }

  /** Closes the ledger. No node may pass blocks to this committer afterward. */
  @Override
  public void close() {
    configurations.release();
    ledger.close();
  }
}
