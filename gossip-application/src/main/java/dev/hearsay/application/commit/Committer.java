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
 * Commits the blocks of one channel, in order. The configuration in a block takes effect before the
 * next block is accepted, as in every peer of the channel (channel configuration §1.1). For each
 * block, the caller
 *
 * <ol>
 *   <li>calls {@link #validate}, which checks the hash chain and any configuration update;
 *   <li>has the node carry out the resulting {@link ChannelChange}, and waits for it;
 *   <li>calls {@link #commit}, which appends the block to the ledger.
 * </ol>
 *
 * <p>The join block may be newer than the ledger. It then decides who the members are, and the
 * ledger's own configurations verify the blocks until the ledger has caught up with it.
 *
 * <p>A committer outlives the gossip nodes of its process, which {@link #attach} to it one after
 * the other. One thread at a time may use it, unless a method says otherwise.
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

  /** The newest known configuration, with which nodes join the channel. */
  private final ActiveConfiguration newest;

  /** In effect after the last block: the same object as {@link #newest}, unless the ledger lags. */
  private ActiveConfiguration active;

  /** Appends the block that the ledger could not store; null if there is none. */
  private @Nullable Runnable unstored;

  /** The ledger height at which {@link #unstored} was first attempted. */
  private long unstoredAt;

  /** The last configuration block that was reported as missing; 0 if none was. */
  private long reportedMissing;

  private volatile Position position;

  /**
   * How far the channel has been committed.
   *
   * @param height the number of the next block, unsigned
   * @param lastHash the hash of the last block; empty if the crypto adapter computes none
   * @param lastConfig the number of the last configuration block
   */
  public record Position(long height, Bytes lastHash, long lastConfig) {}

  /** What the node must do before a block is committed. */
  public sealed interface ChannelChange {
    /** Nothing. */
    record None() implements ChannelChange {}

    /** Join the channel again with this configuration. */
    record Reconfigure(ChannelConfig config) implements ChannelChange {}

    /** Leave the channel, because the node's organization was removed from it. */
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

    /** What the node must do before the block is committed. */
    public ChannelChange change() {
      return change;
    }
  }

  /**
   * Opens the ledger of a channel, or its replacement, and continues after its last block.
   *
   * @throws SetupException if the ledger, or a configuration in it, cannot be used
   */
  public static Committer open(JoinBlock start, CommitPorts ports) {
    return open(start, ports, warning -> log(start.channel(), warning));
  }

  /**
   * Like {@link #open(JoinBlock, CommitPorts)}, but warnings go to a consumer instead of the log.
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

  // ---- committing a block

  /**
   * Validates the next block, whose orderer signatures the node has verified.
   *
   * @param number {@link Position#height}, or higher if the blocks in between were skipped
   * @throws RefusedBlockException if it does not continue the hash chain, or has a configuration
   *     that is not allowed; the ledger ends before this block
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
   * Appends a block after its {@link ChannelChange} was carried out. The block need not be durable
   * before the next {@link #force}.
   *
   * @throws LedgerWriteException if the ledger cannot store it; see {@link #recover}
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

  /** The exception that ends the ledger before a block whose configuration cannot be used. */
  public RefusedBlockException refusal(ValidatedBlock block, String reason) {
    return new RefusedBlockException(
        "block %s of channel '%s' has a configuration that is refused: %s"
            .formatted(Long.toUnsignedString(block.number), channel, reason));
  }

  private void requireContinuation(long number, BlockLink link) {
    if (link.isKnown()
        && number == position.height()
        && !link.previousHash().equals(position.lastHash())
        && !(number == 1 && link.hasZerosAsPrevious())) {
      throw new RefusedBlockException(
          "block %s of channel '%s' does not continue the ledger: it names another block before it"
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

  /** A configuration that is older than the join block only verifies the blocks that follow it. */
  private ChannelChange changeFor(ValidatedBlock block, ChannelConfig config) {
    if (!isBehind()) {
      if (isMember(config)) {
        return new ChannelChange.Reconfigure(config);
      }
      // Blocks that arrived early are still committed after the node has left.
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

  /** Each block refers to the last configuration block before it, which reveals a missing one. */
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
              "block {} of channel '{}' has a configuration for which only the orderers vouch: {}",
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
                  + " has not received: start the node with that block; 'peer channel fetch config'"
                  + " gets it",
              Long.toUnsignedString(block),
              channel,
              Long.toUnsignedString(expected));
    }
  }

  /** Keeps a block that does not fit on the disk until {@link #recover} succeeds. */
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

  // ---- continuing after a restart

  /**
   * Prepares a new gossip node to verify the next blocks. The node then joins the channel with
   * {@link #config()}. The previous node must no longer pass blocks to this committer.
   *
   * @param nodeCrypto the crypto service of the new node
   * @param observers observe the blocks that are committed from now on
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
   * Resumes after a {@link LedgerWriteException}, from the last block that the ledger has kept.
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

  /** The numbers of the stored configuration blocks above a number, ascending. */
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

  /** A valid configuration is stored as invalid if the node had joined with a later one. */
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

  /** The ledger has reached the join block. */
  private void catchUp() {
    active = newest;
    position = new Position(position.height(), position.lastHash(), newest.number());
    crypto.verifyPresent(channel);
  }

  // ---- state

  /** The newest known configuration, with which a node joins the channel. */
  public ChannelConfig config() {
    return newest.config();
  }

  /** Whether a configuration lists the node's organization as a member of the channel. */
  public boolean isMember(ChannelConfig config) {
    return config.applicationOrgs().stream().anyMatch(member -> member.org().equals(org));
  }

  /** How far the channel has been committed. Thread-safe. */
  public Position position() {
    return position;
  }

  /** The number of the first stored block; empty if none is stored. Thread-safe. */
  public OptionalLong firstStored() {
    long first = ledger.first();
    return first == ledger.height() ? OptionalLong.empty() : OptionalLong.of(first);
  }

  /** The orderers in the newest configuration. Thread-safe. */
  public OrderingService orderers() {
    return newest.orderers();
  }

  /** A stored block; empty if the ledger does not have it. Thread-safe. */
  public Optional<Bytes> read(long number) {
    return ledger.read(number);
  }

  /** Closes the ledger. No node may pass blocks to this committer any more. */
  @Override
  public void close() {
    ledger.close();
  }
}
