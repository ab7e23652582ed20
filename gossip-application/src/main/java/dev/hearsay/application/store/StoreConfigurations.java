// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.store;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget.Pending;
import dev.hearsay.application.follower.CommitTarget.Preparation;
import dev.hearsay.application.follower.CommitTarget.Ready;
import dev.hearsay.application.judge.ActiveConfiguration;
import dev.hearsay.application.judge.BlockJudge;
import dev.hearsay.application.judge.CommitWarning;
import dev.hearsay.application.judge.CommitWarningLog;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.application.judge.OwnCertificate;
import dev.hearsay.application.judge.SkippedConfigurations;
import dev.hearsay.application.judge.UpdateJudge;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configurations of a followed channel. The channel validates and applies updates as a full
 * node does. If it lacks the previous configuration block or the crypto adapter's checks, it stores
 * the update, and then waits for the application's decision. Confined to the channel's loop, unless
 * noted otherwise.
 */
public final class StoreConfigurations {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final ChannelGossip node;
  private final MessageCodec codec;
  private final MessageCryptoService crypto;
  private final BlockJudge blocks;
  private final OwnCertificate certificate = new OwnCertificate();
  private final long joinNumber;

  /** The latest accepted configuration. */
  private volatile ChannelConfig config;

  /** Null if the application decides about updates. */
  private volatile @Nullable UpdateJudge updates;

  private volatile @Nullable Undecided undecided;

  /**
   * A stored update about which the application has not decided.
   *
   * @param sharedBelow the first block that peers do not get
   */
  public record Undecided(long block, long sequence, long sharedBelow) {}

  /** Starts with the configuration that the application has passed to {@code follow}. */
  public StoreConfigurations(
      ChannelGossip node,
      MessageCodec codec,
      @Nullable BlockFormat blockFormat,
      MessageCryptoService crypto,
      ConfigurationPool pool,
      ChannelConfig joined) {
    this.node = node;
    this.codec = codec;
    this.crypto = crypto;
    this.blocks = new BlockJudge(node, crypto);
    this.config = joined.withBlock(Bytes.EMPTY);
    Optional<BlockFormat> format =
        Optional.ofNullable(blockFormat).filter(_ -> !joined.block().isEmpty());
    this.joinNumber = format.flatMap(known -> known.numberOf(joined.block())).orElse(0L);
    if (format.isPresent() && crypto.ledgerCrypto().isPresent()) {
      var active = new ActiveConfiguration(format.get(), pool, joinNumber, joined.block(), config);
      var tracker = new ConfigurationTracker(format.get(), crypto, active, /* mayLeave= */ false);
      updates = new UpdateJudge(tracker, blocks, node, new CommitWarningLog(node.channel()));
    }
  }

  /**
   * Continues with the latest accepted configuration in a store. If the store does not prove its
   * latest update, no block is shared, because earlier updates may be unproven too.
   *
   * @return the configuration to join with
   */
  ChannelConfig resume(ChannelStore store) {
    long latest = store.read(store.height() - 1).map(codec::lastConfigurationOf).orElse(0L);
    if (isBelow(joinNumber, latest)) {
      List<CommitWarning> warnings = new ArrayList<>();
      long judged = updates == null ? sequence() : revalidate(updates, store, latest, warnings);
      Optional<Long> stored = store.read(latest).flatMap(codec::configSequenceOf);
      if (stored.filter(number -> !isBelow(judged, number)).isEmpty()) {
        undecided = new Undecided(latest, stored.orElse(sequence() + 1), /* sharedBelow= */ 0);
        close();
        updates = null;
      } else {
        warnings.forEach(new CommitWarningLog(node.channel()));
      }
    }
    return config;
  }

  /** Applies a store's valid updates, and returns the highest sequence number that it can judge. */
  private long revalidate(
      UpdateJudge judge, ChannelStore store, long latest, List<CommitWarning> warnings) {
    ConfigurationTracker tracker = judge.configurations();
    BlockReader intact = number -> readIfIntact(store, number);
    tracker.revalidate(latest, /* endOfHistory= */ 0, intact, /* first= */ 1, warnings::add);
    config = tracker.newest().config();
    return sequence() + 1;
  }

  /** A damaged block counts as missing, so it holds up the channel only if it is an update. */
  private Optional<Bytes> readIfIntact(ChannelStore store, long number) {
    try {
      return store.read(number);
    } catch (RuntimeException damaged) {
      LOG.warn(
          "channel '{}': cannot read block {} from the store",
          node.channel(),
          Long.toUnsignedString(number),
          damaged);
      return Optional.empty();
    }
  }

  // ---- The next block

  BlockJudge blocks() {
    return blocks;
  }

  /** Judges the update in the next block, if it has one. */
  Preparation prepare(long number, Bytes block, Runnable append) {
    UpdateJudge judge = updates;
    if (judge == null) {
      codec
          .configSequenceOf(block)
          .filter(next -> isBelow(joinNumber, number) && isBelow(sequence(), next))
          .ifPresent(next -> await(new Undecided(number, next, number + 1)));
      return new Ready(append);
    }
    Optional<ChannelConfig> accepted =
        judge
            .configurations()
            .validateUnderActive(number, block)
            .flatMap(it -> judge.accepted(number, it));
    if (accepted.isEmpty()) {
      return new Ready(append);
    }
    keepIfLatest(accepted.get());
    return new Pending(
        judge.apply(number, accepted.get(), /* onFailure= */ () -> {}),
        () -> {
          judge.committed(number, block, accepted.get());
          append.run();
        });
  }

  /** Returns why this node must not publish the update in the next block, if it has one. */
  public Optional<String> refusalOf(long number, Bytes block) {
    Optional<ConfigDecision> decision =
        Optional.ofNullable(updates)
            .flatMap(judge -> judge.configurations().validateUnderActive(number, block));
    return decision.orElse(null) instanceof ConfigDecision.Refused(String reason)
        ? Optional.of("its configuration is rejected: " + reason)
        : Optional.empty();
  }

  /**
   * Returns the number of a configuration block in the gap below a block, if there is one. The
   * number is 0 if it is unknown, because a configuration block names only itself.
   */
  Optional<Long> missingBefore(Bytes block, long height) {
    long named = codec.lastConfigurationOf(block);
    // Without a join block, only its sequence number shows that an update is history.
    Optional<Long> own = codec.configSequenceOf(block).map(it -> higher(it, sequence() + 1));
    return Optional.of(named)
        .filter(_ ->
            new SkippedConfigurations(higher(height - 1, joinNumber), sequence())
                .existBefore(named, own))
        .map(_ -> own.isPresent() ? 0 : named);
  }

  /** Returns whether the configuration in effect accepts this node's certificate. */
  public boolean acceptsCertificate() {
    node.view().channel(node.channel()).ifPresent(view -> certificate.check(view.config(), crypto));
    return certificate.isAccepted();
  }

  // ---- The application's decisions

  /** Records that a configuration has taken effect. */
  public void applied(ChannelConfig applied) {
    keepIfLatest(applied);
    blocks.requireReverification();
    undecided()
        .filter(update -> !isBelow(sequence(), update.sequence()))
        .ifPresent(_ -> await(null));
  }

  private void keepIfLatest(ChannelConfig accepted) {
    if (ConfigurationTracker.isNewer(accepted, config)) {
      config = accepted;
    }
  }

  /** Continues without the update in a block, if the channel is waiting for it. */
  public void ignore(long number) {
    undecided().filter(update -> update.block() == number).ifPresent(_ -> await(null));
  }

  private void await(@Nullable Undecided update) {
    undecided = update;
    limitSharing();
  }

  /** Tells the node which blocks to withhold, before any height that is reported afterward. */
  public void limitSharing() {
    long limit = undecided().map(Undecided::sharedBelow).orElse(BlockNumbers.HIGHEST);
    var _ = node.request(new Command.ShareBelow(node.channel(), limit));
  }

  /** Makes the crypto adapter forget a configuration that the node has not joined with. */
  public void close() {
    if (updates != null) {
      updates.configurations().release();
    }
  }

  // ---- State. These methods are thread-safe.

  /** Returns the number of the join block, or 0 if it is unknown. */
  public long joinNumber() {
    return joinNumber;
  }

  /** Returns whether the latest accepted configuration lists the local organization. */
  public boolean isMember() {
    return config.hasMember(node.view().org());
  }

  /** Returns the latest accepted configuration. */
  public ChannelConfig latest() {
    return config;
  }

  private long sequence() {
    return config.sequence();
  }

  /** Returns the update that holds up the later blocks, if there is one. */
  public Optional<Undecided> undecided() {
    return Optional.ofNullable(undecided);
  }
}
