// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.configupdate.ConfigUpdateValidator;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Tracks which configuration governs a channel's members and which governs its next block, and
 * keeps the crypto service informed. The two differ in two cases:
 *
 * <ul>
 *   <li>The join block is newer than the ledger. The join block determines the members, but until
 *       the ledger has caught up, blocks are verified against the configurations in the ledger.
 *   <li>The local organization is not a member. The node is then outside the channel, so the crypto
 *       service does not learn the configuration through the node.
 * </ul>
 */
public final class ConfigurationTracker {

  private final BlockFormat format;
  private final boolean mayLeave;
  private MessageCryptoService crypto;

  /** The newest known configuration. Nodes join the channel with this configuration. */
  private final ActiveConfiguration newest;

  /**
   * The configuration in effect after the ledger's last block. This is the same object as {@link
   * #newest} unless the ledger has not yet reached the join block.
   */
  private ActiveConfiguration active;

  private volatile boolean isMember;

  /**
   * Starts with the join block's configuration.
   *
   * @param mayLeave whether the node leaves the channel while its organization is removed. A node
   *     without orderers must stay, because it would lose all contact with the other organizations.
   *     It then always counts as a member here
   */
  public ConfigurationTracker(
      BlockFormat format,
      MessageCryptoService crypto,
      ActiveConfiguration joined,
      boolean mayLeave) {
    this.format = format;
    this.mayLeave = mayLeave;
    this.crypto = crypto;
    this.newest = joined;
    this.active = joined;
    this.isMember = isMember(joined.config());
  }

  // ---- Committing a block

  /**
   * Switches to the newest configuration if the next block has reached the join block.
   *
   * @return whether the tracker switched
   */
  public boolean catchUp(long next) {
    if (!isBehind() || BlockNumbers.isBelow(next, newest.number())) {
      return false;
    }
    active = newest;
    configureVerification();
    return true;
  }

  /** Validates the configuration in the next block, or returns empty if it has no new one. */
  public Optional<ConfigDecision> validate(long number, Bytes block) {
    return active.validate(
        number, block, () -> new ConfigUpdateValidator(format, LedgerCrypto.of(crypto)));
  }

  /** Works like {@link #validate}, even if the application has joined with a later update. */
  public Optional<ConfigDecision> validateUnderActive(long number, Bytes block) {
    return active.validate(
        number,
        block,
        () -> new ConfigUpdateValidator(format, LedgerCrypto.of(crypto)::signersUnder));
  }

  /**
   * Has the node apply a new configuration, or leave the channel if its organization was removed.
   * If the node does not apply the configuration, it is used only to verify the blocks that follow.
   *
   * @throws IllegalArgumentException if the crypto service cannot use the configuration
   */
  CompletionStage<Void> apply(ChannelConfig config, ChannelGossip node) {
    if (!isBehind() && isMember(config)) {
      return node.join(config);
    }
    LedgerCrypto.of(crypto)
        .verifyPast(config, isBehind() && isMember ? newest.number() : BlockNumbers.HIGHEST);
    return !isBehind() && isMember ? node.leave() : CompletableFuture.completedStage(null);
  }

  /** Records a committed block with which a configuration takes effect. */
  void committed(long number, Bytes block, ChannelConfig config) {
    active.replace(number, block, config);
    boolean wasMember = isMember;
    isMember = isMember(newest.config());
    if (isMember && !wasMember) {
      configureVerification();
    }
  }

  // ---- Reading configurations from the ledger

  /** Continues with the last configuration that took effect in a ledger of the given height. */
  public void resume(long number, Bytes block, ChannelConfig stored, long height) {
    if (isNewer(stored, newest.config())) {
      newest.replace(number, block, stored);
      isMember = isMember(stored);
    } else if (!BlockNumbers.isBelow(newest.number(), height)) {
      active = newest.other(number, block, stored);
    }
  }

  /** Goes back to the join block, so that {@link #revalidate} checks all later configurations. */
  public void rewind(long number, Bytes block, ChannelConfig joined) {
    newest.replace(number, block, joined);
  }

  /**
   * Validates the stored configuration blocks that come after the active one. Such a block was
   * backfilled, or marked as invalid because its update was ignored or because the node had joined
   * with a later configuration.
   *
   * @param last the number of the last such block
   * @param first the lowest number that the ledger may have
   * @param endOfHistory the first block number to which the rules for new blocks apply. They are
   *     stricter than the rules for history
   * @throws IllegalArgumentException if the crypto service cannot use a stored configuration
   */
  public void revalidate(
      long last,
      long endOfHistory,
      BlockReader ledger,
      long first,
      Consumer<CommitWarning> warnings) {
    for (long number : configurationsUpTo(last, ledger)) {
      if (adopt(number, endOfHistory, ledger).orElse(null) instanceof ConfigDecision.Refused) {
        // The hash chain does not cover the references between configuration blocks, so a peer may
        // have hidden one. Look at every block instead.
        for (long next = BlockNumbers.higher(first, active.number() + 1);
            BlockNumbers.isBelow(next, number + 1);
            next++) {
          if (adopt(next, endOfHistory, ledger).orElse(null)
              instanceof ConfigDecision.Refused(String reason)) {
            warnings.accept(new CommitWarning.Ignored(next, reason));
          }
        }
      }
    }
    isMember = isMember(newest.config());
    configureVerification();
  }

  /** Returns the numbers of the configuration blocks after the active one, in ascending order. */
  private List<Long> configurationsUpTo(long last, BlockReader ledger) {
    List<Long> later = new ArrayList<>();
    long next = last;
    while (BlockNumbers.isBelow(active.number(), next)) {
      later.addFirst(next);
      long before = next - 1;
      next =
          ledger
              .read(before)
              .flatMap(format::summarize)
              .map(block -> BlockNumbers.lower(before, block.lastConfiguration()))
              .orElse(active.number());
    }
    return later;
  }

  /** Validates a stored block's configuration, if it has one, and adopts it if it is valid. */
  private Optional<ConfigDecision> adopt(long number, long endOfHistory, BlockReader ledger) {
    Optional<Bytes> stored =
        ledger.read(number).filter(block -> format.configTransaction(block).isPresent());
    return stored.flatMap(block -> {
      boolean isHistory = BlockNumbers.isBelow(number, endOfHistory);
      LedgerCrypto.of(crypto)
          .verifyPast(active.config(), isHistory ? newest.number() : BlockNumbers.HIGHEST);
      Optional<ConfigDecision> decision = validate(number, block);
      decision
          .flatMap(ConfigDecision::adopted)
          .ifPresent(config -> active.replace(number, block, config));
      return decision;
    });
  }

  // ---- The crypto service

  /** Replaces the crypto service. Call {@link #revalidate} afterward. */
  public void use(MessageCryptoService replacement) {
    crypto = replacement;
  }

  /** Tells the crypto service which configuration to verify the next blocks with. */
  private void configureVerification() {
    if (!isMember) {
      LedgerCrypto.of(crypto).verifyPast(active.config(), BlockNumbers.HIGHEST);
    } else if (isBehind()) {
      LedgerCrypto.of(crypto).verifyPast(active.config(), newest.number());
    } else {
      release();
    }
  }

  /** Makes the crypto service forget the configuration that this tracker gave it. */
  public void release() {
    LedgerCrypto.of(crypto).verifyPresent(newest.config().channel());
  }

  // ---- State

  private boolean isBehind() {
    return active != newest;
  }

  /** Returns the newest known configuration. */
  public ActiveConfiguration newest() {
    return newest;
  }

  /** Returns the number of the block whose configuration is in effect after the last block. */
  public long activeNumber() {
    return active.number();
  }

  /** Returns whether the newest configuration lists the local organization. Thread-safe. */
  public boolean isMember() {
    return isMember;
  }

  /** Returns whether the first configuration has a higher sequence number than the second. */
  public static boolean isNewer(ChannelConfig one, ChannelConfig other) {
    return Long.compareUnsigned(one.sequence(), other.sequence()) > 0;
  }

  public boolean isMember(ChannelConfig config) {
    return !mayLeave || config.hasMember(crypto.self().org());
  }
}
