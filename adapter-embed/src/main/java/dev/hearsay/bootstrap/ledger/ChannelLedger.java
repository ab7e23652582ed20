// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.ConfigVerdict;
import dev.hearsay.wire.config.UnusableConfigException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ledger of a channel. It receives the blocks in order and applies the configuration in a block
 * before it accepts the next one, which is then verified by the new organizations and policies, as
 * in every peer of the channel (channel configuration §1.1).
 *
 * <p>If it continues a block log, it starts with the newest configuration in there. The node may
 * join with a later one, which tells who the members are. Until the ledger has come to that one,
 * its own configurations verify the blocks.
 *
 * <p>It outlives the nodes of the process, which {@link #follow} the channel for it one after the
 * other.
 */
public final class ChannelLedger implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final OrgId org;
  private final ChannelId channel;
  private final Ledger ledger;
  private final List<AppendListener> listeners;

  /** That of the newest node, which knows how the network hashes its blocks. */
  private MessageCryptoService crypto;

  /** The newest known configuration, with which nodes join the channel. */
  private final ConfigurationInForce newest;

  /** The one that applies after the last block: the same, unless the ledger is behind it. */
  private ConfigurationInForce configuration;

  /** Appends the block that the ledger could not store; null if there is none. */
  private @Nullable Runnable unstored;

  /** The last configuration block that was reported as missing; 0 if none was. */
  private long reportedMissing;

  private volatile Position position;

  /**
   * How far the ledger has come.
   *
   * @param last the last block
   * @param lastConfig the number of the last configuration block
   */
  public record Position(BlockHeadline last, long lastConfig) {}

  /** Is told of each block after it was appended. */
  @FunctionalInterface
  public interface AppendListener {
    /**
     * A block was appended.
     *
     * @param bytes its size
     */
    void appended(ChannelId channel, BlockHeadline block, int bytes);
  }

  /** Gets each block before it is appended. After a crash between the two, it comes again. */
  @FunctionalInterface
  public interface BlockObserver {
    void committing(ChannelId channel, long number, Bytes block);
  }

  /**
   * Opens the ledger of a channel that is about to be joined, if need be at another location.
   *
   * @param org the organization of the node
   * @param crypto of the node
   * @param listeners are told of each block that was appended
   * @throws SetupException if the ledger, or a configuration in it, cannot be used
   */
  static ChannelLedger open(
      OrgId org, LedgerLocation location, CryptoAdapter crypto, List<AppendListener> listeners) {
    Bytes start = location.channel().block();
    try {
      return new ChannelLedger(org, location, crypto, start, listeners);
    } catch (SetupException unusable) {
      return new ChannelLedger(org, location.instead(unusable), crypto, start, listeners);
    }
  }

  private ChannelLedger(
      OrgId org,
      LedgerLocation location,
      CryptoAdapter crypto,
      Bytes start,
      List<AppendListener> listeners) {
    this.org = org;
    this.channel = location.channel().channel();
    this.crypto = crypto.service();
    BlockHeadline joined = headline(start);
    this.newest = new ConfigurationInForce(joined.number(), start, location.channel().config());
    this.configuration = newest;
    this.position = new Position(joined, joined.number());
    this.listeners = listeners;
    this.ledger = location.open(crypto, this::wasInForce);
    try {
      continueFromLedger();
    } catch (RuntimeException unusable) {
      ledger.close();
      throw unusable;
    }
  }

  /**
   * Whether the configuration in a stored block was in force after it: it was judged before, and
   * the ledger knows which ones never came into force.
   */
  private boolean wasInForce(Ledger before, Bytes block) {
    return configIn(block)
        .filter(next ->
            before
                .configuration()
                .flatMap(this::configIn)
                .filter(old -> !isNewer(next, old))
                .isEmpty())
        .isPresent();
  }

  private void continueFromLedger() {
    ledger
        .configuration()
        .ifPresent(block -> {
          BlockHeadline headline = headline(block);
          ChannelConfig stored = configIn(block).orElseThrow();
          if (isNewer(stored, newest.config())) {
            newest.replace(headline.number(), block, stored);
          } else if (!BlockNumbers.isBelow(newest.number(), ledger.height())) {
            configuration = new ConfigurationInForce(headline.number(), block, stored);
          }
          moveTo(headline, true);
        });
    ledger
        .read(ledger.height() - 1)
        .ifPresent(last -> {
          BlockHeadline headline = headline(last);
          long named = headline.lastConfiguration();
          long known = position.lastConfig();
          boolean isStored = BlockNumbers.isBelow(known, named) && ledger.read(named).isPresent();
          position = new Position(headline, isStored ? named : known);
        });
  }

  private boolean isBehind() {
    return configuration != newest;
  }

  /** The numbers of the stored configuration blocks above another one, ascending. */
  private List<Long> configurationsAfter(long number) {
    List<Long> later = new ArrayList<>();
    long next = position.lastConfig();
    while (BlockNumbers.isBelow(number, next)) {
      later.addFirst(next);
      long before = next - 1;
      next =
          ledger
              .read(before)
              .map(block -> BlockNumbers.lower(before, headline(block).lastConfiguration()))
              .orElse(number);
    }
    return later;
  }

  private void moveTo(BlockHeadline block, boolean hasConfiguration) {
    position = new Position(block, hasConfiguration ? block.number() : position.lastConfig());
  }

  private BlockHeadline headline(Bytes block) {
    return headline(block, crypto.linkOf(block));
  }

  private static BlockHeadline headline(Bytes block, BlockLink link) {
    return BlockHeadline.of(block, link)
        .orElseThrow(() -> new IllegalArgumentException("a verified block cannot be decoded"));
  }

  private static boolean isNewer(ChannelConfig one, ChannelConfig other) {
    return Long.compareUnsigned(one.sequence(), other.sequence()) > 0;
  }

  private Optional<ChannelConfig> configIn(Bytes block) {
    try {
      return ConfigBlocks.read(block);
    } catch (UnusableConfigException unusable) {
      throw new SetupException(
          "block %s of channel '%s' has a configuration that cannot be used: %s; a newer version of this program may support it"
              .formatted(
                  Long.toUnsignedString(headline(block).number()), channel, unusable.getMessage()),
          unusable);
    }
  }

  /** Whether the node's organization is a member of the channel. */
  boolean admitsNode() {
    return isMember(newest.config());
  }

  /**
   * Joins the channel with its newest known configuration, and receives its blocks from a node.
   * Only one node at a time may do this: wait for the end of the last follower.
   *
   * @param crypto of the node, judges new configurations
   * @param observer gets the blocks that the node receives
   * @return as {@link LedgerFollower#join}
   */
  CompletionStage<LedgerFollower> follow(
      GossipService service, MessageCryptoService crypto, BlockObserver observer) {
    this.crypto = crypto;
    NodeSink sink = new NodeSink(service, observer);
    sink.verifyNext();
    return LedgerFollower.join(service, newest.config(), sink);
  }

  /** How far the ledger has come. Thread-safe. */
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

  /** A block of this ledger; empty if it has none with this number, or stores no blocks. */
  Optional<Bytes> stored(long number) {
    return ledger.read(number);
  }

  /**
   * Goes on after a full disk. The last follower must have ended.
   *
   * @throws UnstoredBlockException if blocks still cannot be stored
   */
  void recover() {
    if (unstored != null) {
      storeBlock(unstored);
    }
    store(ledger::force);
    continueFromLedger();
  }

  /** Appends a block. One that does not fit on the disk is kept until it does. */
  private void storeBlock(Runnable append) {
    unstored = append;
    store(append);
    unstored = null;
  }

  private static void store(Runnable action) {
    try {
      action.run();
    } catch (UncheckedIOException failure) {
      throw new UnstoredBlockException(failure);
    }
  }

  /** Receives the blocks of one node. The ledger stays open when this is closed. */
  private final class NodeSink implements BlockSink {
    private final GossipService service;
    private final ConfigValidator validator;
    private final BlockObserver observer;

    NodeSink(GossipService service, BlockObserver observer) {
      this.service = service;
      this.validator = new ConfigValidator(crypto);
      this.observer = observer;
    }

    /** Has the node verify the next blocks by the configuration after the last one. */
    void verifyNext() {
      firstStored()
          .ifPresent(first -> {
            configurationsAfter(configuration.number()).forEach(next -> judgeAgain(next, first));
            configuration.passed(first, position.last().number());
          });
      if (isBehind()) {
        crypto.verifyPast(configuration.config(), newest.number());
      } else {
        crypto.verifyPresent(channel);
      }
    }

    /**
     * A configuration may be stored as invalid although it is not, since it did not matter then:
     * the node had joined with a later one.
     */
    private void judgeAgain(long number, long firstStored) {
      crypto.verifyPast(configuration.config(), newest.number());
      configuration.passed(firstStored, number - 1);
      ledger
          .read(number)
          .ifPresent(block ->
              configuration
                  .judge(number, block, validator)
                  .flatMap(ChannelLedger::usable)
                  .ifPresent(config -> configuration.replace(number, block, config)));
    }

    @Override
    public long height() {
      return position.last().number() + 1;
    }

    @Override
    public Bytes lastHash() {
      return position.last().hash();
    }

    /**
     * Appends a block.
     *
     * @throws RefusedBlockException if the channel must not go on with its configuration: the block
     *     is not appended, and the ledger ends here
     */
    @Override
    public void appendLater(long number, Bytes block) {
      BlockLink link = crypto.linkOf(block);
      BlockHeadline headline = headline(block, link);
      requireContinuation(headline, link);
      if (isBehind() && !BlockNumbers.isBelow(number, newest.number())) {
        catchUp();
      }
      Optional<ConfigVerdict> verdict = configuration.judge(number, block, validator);
      Optional<ChannelConfig> next = verdict.flatMap(found -> accepted(number, found));
      next.ifPresent(config -> apply(config, number));
      next.ifPresentOrElse(
          config -> configuration.replace(number, block, config),
          () -> configuration.passed(number));
      moveTo(headline, verdict.isPresent());
      warnOfMissingConfiguration();
      observer.committing(channel, number, block);
      boolean configures = configuration.number() == number;
      boolean isReplaced = BlockNumbers.isBelow(number, configuration.number());
      if (isReplaced || (verdict.isPresent() && !configures)) {
        storeBlock(() -> ledger.appendInvalidConfiguration(number, block));
      } else {
        storeBlock(() -> ledger.append(number, block, configures));
      }
      listeners.forEach(listener -> listener.appended(channel, headline, block.length()));
    }

    /** The ledger has come to the configuration with which the node has joined. */
    private void catchUp() {
      configuration = newest;
      position = new Position(position.last(), newest.number());
      crypto.verifyPresent(channel);
    }

    private void apply(ChannelConfig next, long number) {
      if (isBehind()) {
        verifyPast(next, number);
      } else if (isMember(next)) {
        join(next, number, service);
      } else {
        leave(number, service);
      }
    }

    private void verifyPast(ChannelConfig next, long number) {
      try {
        crypto.verifyPast(next, newest.number());
      } catch (IllegalArgumentException unusable) {
        throw refusal(number, String.valueOf(unusable.getMessage()));
      }
    }

    @Override
    public void append(long number, Bytes block) {
      appendLater(number, block);
      force();
    }

    @Override
    public void force() {
      store(ledger::force);
    }

    @Override
    public Optional<Bytes> read(long number) {
      return ledger.read(number);
    }

    @Override
    public void close() {}
  }

  private void requireContinuation(BlockHeadline next, BlockLink link) {
    BlockHeadline last = position.last();
    if (link.isKnown()
        && next.number() == last.number() + 1
        && !link.previousHash().equals(last.hash())
        && !(next.number() == 1 && link.hasZerosAsPrevious())) {
      throw new RefusedBlockException(
          "block %s of channel '%s' does not continue the ledger: it names another block before it"
              .formatted(Long.toUnsignedString(next.number()), channel));
    }
  }

  /** Each block names the last configuration block before it, so a missing one is noticed. */
  private void warnOfMissingConfiguration() {
    long expected = position.last().lastConfiguration();
    if (BlockNumbers.isBelow(position.lastConfig(), expected) && expected != reportedMissing) {
      reportedMissing = expected;
      LOG.warn(
          "block {} of channel '{}' depends on the configuration in block {}, which this node has"
              + " not received: start the node with that block; 'peer channel fetch config' gets"
              + " it",
          Long.toUnsignedString(position.last().number()),
          channel,
          Long.toUnsignedString(expected));
    }
  }

  private Optional<ChannelConfig> accepted(long number, ConfigVerdict verdict) {
    return switch (verdict) {
      case ConfigVerdict.Accepted(var config) -> Optional.of(config);
      case ConfigVerdict.Unproven(var config, String reason) -> {
        LOG.warn(
            "block {} of channel '{}' has a configuration for which only the orderers vouch: {}",
            Long.toUnsignedString(number),
            channel,
            reason);
        yield Optional.of(config);
      }
      case ConfigVerdict.Ignored(String reason) -> {
        LOG.warn(
            "block {} of channel '{}' has a configuration that is ignored: {}",
            Long.toUnsignedString(number),
            channel,
            reason);
        yield Optional.empty();
      }
      case ConfigVerdict.Refused(String reason) -> throw refusal(number, reason);
    };
  }

  /** The configuration that was judged; empty if it must not be used. */
  private static Optional<ChannelConfig> usable(ConfigVerdict verdict) {
    return switch (verdict) {
      case ConfigVerdict.Accepted(var config) -> Optional.of(config);
      case ConfigVerdict.Unproven(var config, String ignored) -> Optional.of(config);
      case ConfigVerdict.Ignored ignored -> Optional.empty();
      case ConfigVerdict.Refused ignored -> Optional.empty();
    };
  }

  private RefusedBlockException refusal(long number, String reason) {
    return new RefusedBlockException(
        "block %s of channel '%s' has a configuration that is refused: %s"
            .formatted(Long.toUnsignedString(number), channel, reason));
  }

  private boolean isMember(ChannelConfig candidate) {
    return candidate.applicationOrgs().stream().anyMatch(member -> member.org().equals(org));
  }

  /** Leaves the channel. The node goes on, since it may be in other channels. */
  private void leave(long number, GossipService service) {
    service.leaveChan(channel).toCompletableFuture().join();
    LOG.warn(
        "block {} of channel '{}' removes {} from the channel: the node has left it;"
            + " start it without this channel from now on",
        Long.toUnsignedString(number),
        channel,
        org);
  }

  private void join(ChannelConfig next, long number, GossipService service) {
    try {
      service.joinChan(next).toCompletableFuture().join();
    } catch (CompletionException rejected) {
      if (rejected.getCause() instanceof IllegalArgumentException reason) {
        throw refusal(number, String.valueOf(reason.getMessage()));
      }
      throw rejected;
    }
  }

  /** The last follower must have ended. */
  @Override
  public void close() {
    ledger.close();
  }
}
