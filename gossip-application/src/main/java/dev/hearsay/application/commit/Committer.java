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
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.BlockFormat;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * <p>The join block may be newer than the last block in the ledger. In that case, the join block
 * determines the channel's members, but until the ledger has caught up, blocks are verified against
 * the configurations stored in the ledger.
 *
 * <p>A process may replace its gossip node while the committer stays open, so successive nodes
 * {@link #attach} to the same committer, one at a time. Unless noted otherwise, the committer's
 * methods must not be called concurrently.
 */
@InternalApi
public final class Committer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final OrgId org;
  private final ChannelId channel;
  private final BlockFormat format;
  private final StoredBlocks blocks;
  private final Ledger ledger;
  private final Consumer<CommitWarning> warnings;
  private MessageCryptoService crypto;
  private List<CommitListener> listeners = List.of();

  /** The newest known configuration. Nodes join the channel with this configuration. */
  private final ActiveConfiguration newest;

  /**
   * The configuration in effect after the ledger's last block. This is the same object as {@link
   * #newest} unless the ledger has not yet reached the join block.
   */
  private ActiveConfiguration active;

  /** The action that retries the last failed append, or null if no append needs to be retried. */
  private @Nullable Runnable unstored;

  /** The ledger height at which {@link #unstored} was first attempted. */
  private long unstoredAt;

  /**
   * The number of the last configuration block that was reported missing, or 0 if there is none.
   */
  private long reportedMissing;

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
    return open(start, ports, warning -> log(start.channel(), warning));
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
      return new Committer(start.config(), block, ports, ledger, warnings);
    } catch (RuntimeException unusable) {
      ledger.close();
      throw unusable;
    }
  }

  private Committer(
      ChannelConfig config,
      Bytes start,
      CommitPorts ports,
      Ledger ledger,
      Consumer<CommitWarning> warnings) {
    this.crypto = ports.crypto();
    this.org = crypto.self().org();
    this.channel = config.channel();
    this.format = ports.format();
    this.blocks = new StoredBlocks(format);
    this.ledger = ledger;
    this.warnings = warnings;
    long number = blocks.summary(start).number();
    this.newest = new ActiveConfiguration(format, number, start, config);
    this.active = newest;
    this.position = after(start, number);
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
    if (isBehind() && !BlockNumbers.isBelow(number, newest.number())) {
      catchUp();
    }
    Optional<ConfigDecision> decision = active.validate(number, block, crypto);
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
    if (next.config == null) {
      active.passed(number);
    } else {
      active.replace(number, next.block, next.config);
    }
    long stated = next.summary.number();
    position =
        new Position(stated + 1, next.hash, next.isConfigBlock ? stated : position.lastConfig());
    warnOfRemoval(next);
    warnOfMissingConfiguration(next.summary);
    listeners.forEach(listener -> listener.committing(channel, number, next.block));
    boolean configures = active.number() == number;
    boolean isOutdated = BlockNumbers.isBelow(number, active.number());
    if (isOutdated || (next.isConfigBlock && !configures)) {
      append(() -> ledger.appendInvalidConfiguration(number, next.block));
    } else {
      append(() -> ledger.append(number, next.block, configures));
    }
    listeners.forEach(listener -> listener.committed(next.summary, next.hash, next.block.length()));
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

  /**
   * Returns the change that a new configuration requires. A configuration older than the join block
   * is used only to verify the blocks that follow it.
   */
  private ChannelChange changeFor(ValidatedBlock block, ChannelConfig config) {
    if (!isBehind()) {
      if (isMember(config)) {
        return new ChannelChange.Reconfigure(config);
      }
      // Even after the node has left the channel, blocks that were already buffered are committed.
      return isMember(newest.config()) ? new ChannelChange.Leave() : new ChannelChange.None();
    }
    try {
      crypto.verifyPast(config, newest.number());
      return new ChannelChange.None();
    } catch (IllegalArgumentException unusable) {
      throw refusal(block, String.valueOf(unusable.getMessage()));
    }
  }

  private void warnOfRemoval(ValidatedBlock block) {
    if (block.change instanceof ChannelChange.Leave) {
      warnings.accept(new CommitWarning.Removed(block.number, org));
    }
  }

  /**
   * Warns if a configuration block is missing. The omission can be detected because each block
   * refers to the most recent configuration block.
   */
  private void warnOfMissingConfiguration(BlockSummary block) {
    long expected = block.lastConfiguration();
    if (BlockNumbers.isBelow(position.lastConfig(), expected) && expected != reportedMissing) {
      reportedMissing = expected;
      warnings.accept(new CommitWarning.MissingConfiguration(block.number(), expected));
    }
  }

  private static void log(ChannelId channel, CommitWarning warning) {
    switch (warning) {
      case CommitWarning.Unproven(long block, String reason) ->
          LOG.warn(
              "block {} of channel '{}' has a configuration that is accepted on the orderers'"
                  + " signatures alone: {}",
              Long.toUnsignedString(block),
              channel,
              reason);
      case CommitWarning.Ignored(long block, String reason) ->
          LOG.warn(
              "block {} of channel '{}' has a configuration that is ignored: {}",
              Long.toUnsignedString(block),
              channel,
              reason);
      case CommitWarning.Removed(long block, OrgId org) ->
          LOG.warn(
              "block {} of channel '{}' removes {} from the channel: the node has left it;"
                  + " start it without this channel from now on",
              Long.toUnsignedString(block),
              channel,
              org);
      case CommitWarning.MissingConfiguration(long block, long expected) ->
          LOG.warn(
              "block {} of channel '{}' depends on the configuration in block {}, which this node"
                  + " has not received: download that block with 'peer channel fetch config' and"
                  + " start the node with it",
              Long.toUnsignedString(block),
              channel,
              Long.toUnsignedString(expected));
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
    firstStored()
        .ifPresent(first -> {
          configurationsAfter(active.number()).forEach(next -> revalidate(next, first));
          active.passed(first, position.height() - 1);
        });
    if (isBehind()) {
      crypto.verifyPast(active.config(), newest.number());
    } else {
      crypto.verifyPresent(channel);
    }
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
          if (StoredBlocks.isNewer(stored, newest.config())) {
            newest.replace(number, block, stored);
          } else if (!BlockNumbers.isBelow(newest.number(), ledger.height())) {
            active = new ActiveConfiguration(format, number, block, stored);
          }
          position = after(block, number);
        });
    ledger
        .read(ledger.height() - 1)
        .ifPresent(last -> {
          long named = blocks.summary(last).lastConfiguration();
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

  /**
   * Validates a stored configuration again. The ledger may have marked a valid configuration as
   * invalid because the node had joined the channel with a later configuration.
   */
  private void revalidate(long number, long firstStored) {
    crypto.verifyPast(active.config(), newest.number());
    active.passed(firstStored, number - 1);
    ledger
        .read(number)
        .ifPresent(block ->
            active
                .validate(number, block, crypto)
                .flatMap(ConfigDecision::adopted)
                .ifPresent(config -> active.replace(number, block, config)));
  }

  private boolean isBehind() {
    return active != newest;
  }

  /** Switches to the newest configuration once the ledger has reached the join block. */
  private void catchUp() {
    active = newest;
    position = new Position(position.height(), position.lastHash(), newest.number());
    crypto.verifyPresent(channel);
  }

  // ---- State

  /** Returns the newest known configuration, which a node uses to join the channel. */
  public ChannelConfig config() {
    return newest.config();
  }

  /** Returns whether a configuration lists the local organization as a member of the channel. */
  public boolean isMember(ChannelConfig config) {
    return config.applicationOrgs().stream().anyMatch(member -> member.org().equals(org));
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
    return newest.orderers();
  }

  /** Returns a stored block, or empty if it is not in the ledger. Thread-safe. */
  public Optional<Bytes> read(long number) {
    return ledger.read(number);
  }

  /** Closes the ledger. No node may pass blocks to this committer afterward. */
  @Override
  public void close() {
    ledger.close();
  }
}
