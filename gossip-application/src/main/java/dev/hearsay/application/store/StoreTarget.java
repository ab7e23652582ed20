// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.store;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Puts the accepted blocks of a followed channel into its store, and saves the consumer's position
 * there. A failure of the store or the crypto adapter does not stop the channel: the blocks stay in
 * memory until the next attempt. Confined to the channel's loop, unless noted otherwise.
 */
public final class StoreTarget implements CommitTarget {

  /**
   * Runs the steps that may fail. Each predicate returns whether its step has succeeded. If it has
   * not, the predicate arranges for the follower to resume, and for the position to be saved.
   */
  public record Attempts(
      Predicate<Runnable> check, Predicate<Runnable> write, Predicate<Runnable> savePosition) {}

  /**
   * The blocks that the consumer needs.
   *
   * @param first the first block that the application has named, or 0
   * @param requiredFrom the lowest block that must not be skipped
   */
  public record Needs(long first, long requiredFrom) {}

  /** The last block's number plus one, and its hash, which is empty if it is unknown. */
  public record End(long height, Bytes lastHash) {}

  private final ChannelGossip node;
  private final ChannelStore store;
  private final MessageCryptoService crypto;
  private final StoreConfigurations configurations;
  private final BlockLink joinLink;
  private final Needs needs;
  private final Attempts attempts;
  private final Runnable onDurable;

  /** The appended blocks that the store does not have durably. */
  private final Queue<Item> notDurable = new ArrayDeque<>();

  private long height;
  private Bytes lastHash;

  /** The next block while its update is being applied, and otherwise empty. */
  private Bytes judged = Bytes.EMPTY;

  /** The number of the last discarded block, whose valid version peers may have, or 0. */
  private long discarded;

  /** False while the position is only the policy's first block, which the next run may change. */
  private boolean hasAdvanced;

  private boolean hasUnsavedPosition;
  private boolean isFailing;
  private boolean isClosed;
  private volatile End durableEnd;
  private volatile long position;

  /**
   * Continues after the last block in a store.
   *
   * @param joinBlock the join block, or empty if it is unknown
   * @param onDurable runs whenever more blocks have become durable
   * @throws IllegalArgumentException if the store lacks its last block
   */
  public StoreTarget(
      ChannelGossip node,
      ChannelStore store,
      MessageCryptoService crypto,
      StoreConfigurations configurations,
      Bytes joinBlock,
      Needs needs,
      Attempts attempts,
      Runnable onDurable) {
    this.node = node;
    this.store = store;
    this.crypto = crypto;
    this.configurations = configurations;
    this.joinLink = joinBlock.isEmpty() ? BlockLink.UNKNOWN : crypto.linkOf(joinBlock);
    this.needs = needs;
    this.attempts = attempts;
    this.onDurable = onDurable;
    this.height = higher(store.height(), 1);
    this.position = higher(higher(store.position(), 1), needs.first());
    Bytes genesisHash = configurations.joinNumber() == 0 ? joinLink.hash() : Bytes.EMPTY;
    this.lastHash = height == 1 ? genesisHash : crypto.linkOf(lastBlock()).hash();
    this.durableEnd = new End(height, lastHash);
  }

  private Bytes lastBlock() {
    return store
        .read(height - 1)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "store: it lacks its last block, %s, so the next block cannot be checked"
                    .formatted(Long.toUnsignedString(height - 1))));
  }

  /**
   * Starts the follower, and has the node join with the latest accepted configuration. The commands
   * are sent together, so that the node knows the chain before a block arrives.
   */
  public CompletionStage<Void> join(Follower follower) {
    store.force(); // The last run may have ended between an append and its force.
    ChannelConfig config = configurations.resume(store);
    follower.start();
    node.serve(this);
    follower.requireBlocks();
    CompletionStage<Void> joined = node.join(config);
    configurations.limitSharing();
    CompletionStage<Void> reported = node.updateHeight(height, lastHash);
    return joined.thenCompose(_ -> reported);
  }

  // ---- Blocks

  @Override
  public long height() {
    return height;
  }

  @Override
  public Bytes lastHash() {
    return lastHash;
  }

  @Override
  public Preparation prepare(long number, Bytes block) {
    List<Preparation> result = new ArrayList<>(1);
    return configurations.undecided().isEmpty()
            && attempts.check().test(() -> result.add(judge(number, block)))
        ? result.getFirst()
        : new Postponed();
  }

  private Preparation judge(long number, Bytes block) {
    BlockLink link = crypto.linkOf(block);
    Optional<String> problem = configurations.blocks().problemWith(number, block, link, this);
    if (problem.isPresent()) {
      discarded = number;
      return new Discarded("block %s: %s".formatted(Long.toUnsignedString(number), problem.get()));
    }
    if (contradictsJoinBlock(number, link)) {
      throw new RefusedBlockException(
          "block %s of channel '%s' differs from the join block, so the two belong to different chains"
              .formatted(Long.toUnsignedString(number), node.channel()));
    }
    judged = block;
    return configurations.prepare(
        number,
        block,
        () -> {
          judged = Bytes.EMPTY;
          notDurable.add(new Item(number, block));
          height = number + 1;
          lastHash = link.hash();
        });
  }

  /** Returns whether a block has the join block's number, but not its hashes. */
  public boolean contradictsJoinBlock(long number, BlockLink link) {
    return number == configurations.joinNumber() && !link.equals(joinLink);
  }

  @Override
  public void force() {
    var _ = attempts.write().test(this::write);
  }

  @Override
  public boolean isDurable() {
    return notDurable.isEmpty();
  }

  /** Works like {@link #force}, but throws the store's exception. */
  public void write() {
    if (notDurable.isEmpty()) {
      return;
    }
    isFailing = true;
    for (Item item : notDurable) {
      long stored = higher(store.height(), 1); // After a failure, the store may have some blocks.
      if (isBelow(stored, item.number()) && isBelow(store.position(), item.number())) {
        store.savePosition(item.number());
        store.force(); // After a crash, the position must not point into the gap.
      }
      if (!isBelow(item.number(), stored)) {
        store.append(item.number(), item.block());
      }
    }
    store.force();
    isFailing = false;
    notDurable.clear();
    durableEnd = new End(height, lastHash);
    onDurable.run();
  }

  /** {@inheritDoc} Only durable blocks are returned. Thread-safe. */
  @Override
  public Optional<Bytes> read(long number) {
    return isBelow(number, durableHeight()) ? store.read(number) : Optional.empty();
  }

  /** Returns whether exactly this block has been accepted, even if it is not durable yet. */
  public boolean has(long number, Bytes block) {
    return (number == height && !judged.isEmpty() && judged.equals(block))
        || notDurable.stream().anyMatch(it -> it.number() == number && it.block().equals(block))
        || read(number).filter(block::equals).isPresent();
  }

  /** Returns the last durable block's number plus one. Thread-safe. */
  public long durableHeight() {
    return durableEnd.height();
  }

  /** Returns the end of the durable blocks. Thread-safe. */
  public End durableEnd() {
    return durableEnd;
  }

  /** Returns whether the last attempt to write has failed. */
  public boolean isFailing() {
    return isFailing;
  }

  // ---- Gaps

  /** {@inheritDoc} The store follows the consumer, which must have passed the gap. */
  @Override
  public boolean maySkipTo(long number, Bytes block) {
    return !isBelow(position, number) && mayPassGapBefore(block);
  }

  /** Returns whether the consumer may now skip the blocks before this one. */
  public boolean mayConsumerSkipTo(Item item) {
    return isDurable()
        && isBelow(position, item.number())
        && !isBelow(needs.requiredFrom(), item.number())
        && mayPassGapBefore(item.block());
  }

  private boolean mayPassGapBefore(Bytes block) {
    return height != discarded
        && configurations.undecided().isEmpty()
        && missingConfiguration(block).isEmpty();
  }

  /** See {@link StoreConfigurations#missingBefore}. */
  public Optional<Long> missingConfiguration(Bytes afterGap) {
    return configurations.missingBefore(afterGap, height);
  }

  /**
   * {@inheritDoc} The node gives up on one gap at a time, once the block after the gap has shown
   * whether the gap contains a configuration.
   */
  @Override
  public RequiredBlocks required(Optional<Item> afterGap) {
    long from =
        afterGap
            .map(item -> missingConfiguration(item.block()).orElse(item.number()))
            .map(needed -> lower(needed, firstRequired()))
            .filter(needed -> isBelow(height, needed))
            .orElse(0L);
    return new RequiredBlocks(
        from, /* hasLedger= */ true, needs.first(), configurations.joinNumber());
  }

  /** Returns the lowest block that the consumer needs and must not skip. Thread-safe. */
  public long firstRequired() {
    return higher(position, needs.requiredFrom());
  }

  // ---- The consumer's position

  /** Returns the next block that the consumer needs. Thread-safe. */
  public long position() {
    return position;
  }

  /** Records the next block that the consumer needs. */
  public void advanceTo(long number) {
    position = number;
    hasAdvanced = true;
    hasUnsavedPosition = true;
    savePosition();
  }

  /** Saves the position, unless the store already has it. */
  public void savePosition() {
    if (hasUnsavedPosition && !isClosed) {
      hasUnsavedPosition = !attempts.savePosition().test(() -> store.savePosition(position));
    }
  }

  /** Makes the position durable. The follower must have stopped. */
  public void close() {
    isClosed = true;
    if (hasAdvanced) {
      store.savePosition(position); // A failure of the store may have undone the last call.
      store.force();
    }
  }
}
