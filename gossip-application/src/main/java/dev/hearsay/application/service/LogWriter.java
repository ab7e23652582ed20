// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.application.base.ReorderBuffer;
import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Puts a channel's blocks into its store in order, and tells the node what is durable. Blocks from
 * peers are stored by the log's thread, and published blocks by their publisher, so the methods
 * take turns. Thread-safe.
 */
final class LogWriter {
  private final NodeApi node;
  private final ChannelId channel;
  private final ChannelStore store;
  private final ConfigurationGate gate;
  private final GapPolicy gaps;
  private final ReorderBuffer buffer;
  private final Queue<ChainNews> inbox = new ConcurrentLinkedQueue<>();

  /** The blocks that have left the buffer, and are kept until the store has them durably. */
  private final Deque<Item> notDurable = new ArrayDeque<>();

  /** The number of the next block to leave the buffer, and the hash of the block before it. */
  private long next;

  private Bytes lastHash;
  private RequiredBlocks required = RequiredBlocks.ALL;
  private long reported;
  private boolean isClosed;

  /** False while the position is only the policy's first block, which the next run may change. */
  private boolean hasAdvanced;

  private boolean hasUnsavedPosition;
  private volatile long height;
  private volatile long position;
  private volatile boolean hasLaterBlocks;

  LogWriter(
      NodeApi node, ChannelId channel, ChannelStore store, ConfigurationGate gate, GapPolicy gaps) {
    this.node = node;
    this.channel = channel;
    this.store = store;
    this.gate = gate;
    this.gaps = gaps;
    this.height = higher(store.height(), 1);
    this.next = height;
    this.reported = height;
    this.position = higher(higher(store.position(), 1), gaps.first());
    this.lastHash = height == 1 ? Bytes.EMPTY : linkOf(lastBlock()).hash();
    this.buffer = new ReorderBuffer(height);
  }

  private Bytes lastBlock() {
    return store
        .read(height - 1)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "store: it lacks its last block, %s, so the next block cannot be checked"
                    .formatted(Long.toUnsignedString(height - 1))));
  }

  /** Joins without waiting in between, so that the node knows the chain before a block arrives. */
  synchronized CompletionStage<Void> join(ChannelConfig config) {
    store.force(); // The last run may have ended between an append and its force.
    gate.resume(store, config);
    node.serveBlocks(channel, this::read);
    require(required);
    CompletionStage<Void> joined = node.joinChan(config);
    gate.tellNode();
    CompletionStage<Void> reported = node.updateLedgerHeight(height, lastHash, channel);
    return joined.thenCompose(done -> reported);
  }

  /** Queues news from the node. Never waits. */
  void receive(ChainNews news) {
    inbox.add(news);
  }

  /** Stores the blocks that are due. If the store fails, the next call tries again. */
  synchronized void storeArrived() {
    if (isClosed) {
      return;
    }
    takeDueBlocks();
    makeDurable();
    reportHeight();
    savePosition();
  }

  /**
   * Stores a verified block of the application, and then pushes it.
   *
   * @return the stage of {@link CommitService#gossipBlock}, which also completes {@code accepted}
   */
  synchronized CompletionStage<Void> publish(
      long number, Bytes block, CompletableFuture<Reply> accepted) {
    if (isClosed) {
      throw new IllegalStateException("the log of channel '%s' is closed".formatted(channel));
    }
    takeDueBlocks();
    if (isBelow(next, number) && !maySkipTo(new Item(number, block), position)) {
      throw new IllegalStateException(
          "block %s of channel '%s' is not published, because block %s is missing"
              .formatted(Long.toUnsignedString(number), channel, Long.toUnsignedString(next)));
    }
    makeDurable(); // A failing store must not collect further blocks in memory.
    if (!isBelow(number, next)) {
      append(number, block);
    } else if (!read(number).filter(stored -> isSame(stored, block)).isPresent()) {
      throw new ForkedBlockException(channel, number, "the store does not have this block");
    }
    CompletionStage<Void> pushed = node.gossipBlock(channel, number, block, accepted);
    reportHeight();
    return pushed;
  }

  private void append(long number, Bytes block) {
    if (number == next && !linkOf(block).follows(number, lastHash)) {
      throw new ForkedBlockException(
          channel, number, "its previous hash does not match the store's last block");
    }
    buffer.giveUp(next, number);
    buffer.put(new Item(number, block));
    takeDueBlocks();
    makeDurable();
  }

  private boolean isSame(Bytes stored, Bytes block) {
    BlockLink link = linkOf(block);
    return link.isKnown() ? link.equals(linkOf(stored)) : block.equals(stored);
  }

  private void takeDueBlocks() {
    for (ChainNews news; (news = inbox.poll()) != null; ) {
      switch (news) {
        case ChainNews.Delivered(Item block) -> buffer.put(block);
        case ChainNews.GivenUp(long from, long to) -> buffer.giveUp(from, to);
        case ChainNews.Withdrawn(long from, long to) -> buffer.withdraw(from, to);
      }
    }
    while (takeNext()) {}
    hasLaterBlocks = buffer.size() > 0;
    RequiredBlocks now = buffer.lowest().map(this::requiredBefore).orElse(RequiredBlocks.ALL);
    if (!now.equals(required)) {
      require(now);
    }
  }

  private boolean takeNext() {
    // The crypto adapter may throw, so it is called while the block is still in the buffer.
    BlockLink link = buffer.lowest().map(item -> linkOf(item.block())).orElse(BlockLink.UNKNOWN);
    Optional<Item> due = buffer.poll(item -> maySkipTo(item, position));
    due.ifPresent(item -> {
      if (item.number() == next && !link.follows(next, lastHash)) {
        buffer.discard(item, next);
        new Rejections(node.metrics())
            .add(Rejection.BAD_BLOCK, "channel " + channel, "it does not continue the store");
      } else {
        notDurable.add(item);
        next = item.number() + 1;
        lastHash = link.hash();
      }
    });
    return due.isPresent();
  }

  private void makeDurable() {
    if (notDurable.isEmpty()) {
      return;
    }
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
    for (Item item : notDurable) {
      gate.storing(item.number(), item.block());
      item.done().run();
    }
    notDurable.clear();
    height = next;
  }

  /** The node forgets the height and the gate if the application makes it leave and join. */
  private void reportHeight() {
    gate.update();
    boolean isForgotten =
        node.view().channel(channel).filter(view -> view.ledgerHeight() == 1).isPresent();
    if (reported != height || (isForgotten && height != 1)) {
      reported = height;
      if (gate.problem().isPresent()) {
        gate.tellNode();
      }
      node.ledgerGrew(new Command.UpdateLedgerHeight(channel, height, lastHash));
    }
  }

  // ---- Gaps

  /**
   * Lets the node give up on one gap at a time, once the block after the gap has shown whether the
   * gap contains a configuration.
   */
  private RequiredBlocks requiredBefore(Item afterGap) {
    long from = lower(higher(position, gaps.requiredFrom()), firstNeededFor(afterGap));
    return isBelow(next, from)
        ? new RequiredBlocks(from, /* hasLedger= */ true)
        : RequiredBlocks.ALL;
  }

  private void require(RequiredBlocks blocks) {
    required = blocks;
    var _ = node.request(new Command.RequireEveryBlock(channel, blocks));
  }

  /** Returns a block's number, or that of its configuration if the store lacks the latter. */
  private long firstNeededFor(Item item) {
    long configuration = gate.configurationBefore(item.block());
    return isBelow(configuration, next) ? item.number() : lower(configuration, item.number());
  }

  private boolean maySkipTo(Item item, long firstWanted) {
    return !isBelow(firstWanted, item.number()) && firstNeededFor(item) == item.number();
  }

  /** Returns the number of the block after a gap that the policy lets the consumer skip now. */
  synchronized Optional<Long> afterSkippableGap() {
    return buffer
        .afterLostBlocks()
        .filter(item -> notDurable.isEmpty() && maySkipTo(item, gaps.requiredFrom()))
        .map(Item::number)
        .filter(number -> isBelow(position, number));
  }

  /** Returns the number of a configuration block in the lowest gap, if there is one. */
  synchronized Optional<Long> missingConfiguration() {
    return buffer
        .lowest()
        .filter(item -> firstNeededFor(item) != item.number())
        .map(this::firstNeededFor);
  }

  /** Returns whether the policy lets the log continue without its next block. */
  boolean maySkip() {
    return isBelow(height, higher(position, gaps.requiredFrom()));
  }

  // ---- The consumer's position

  long position() {
    return position;
  }

  /** Records the next block that the consumer needs. */
  synchronized void advanceTo(long number) {
    position = number;
    hasAdvanced = true;
    hasUnsavedPosition = true;
    try {
      savePosition();
    } catch (RuntimeException _) {
      // The next call of storeArrived tries again, and reports the store instead of the consumer.
    }
  }

  private void savePosition() {
    if (hasUnsavedPosition && !isClosed) {
      store.savePosition(position);
      hasUnsavedPosition = false;
    }
  }

  /** Makes the position durable. Afterward, the log no longer writes to the store. */
  synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      if (hasAdvanced) {
        store.savePosition(position); // A failure of the store may have undone the last call.
        store.force();
      }
    }
  }

  // ---- State. These methods never wait for a write.

  ChannelId channel() {
    return channel;
  }

  long height() {
    return height;
  }

  boolean hasLaterBlocks() {
    return hasLaterBlocks;
  }

  /** Returns a block only if it is durable. */
  Optional<Bytes> read(long number) {
    return isBelow(number, height) ? store.read(number) : Optional.empty();
  }

  private BlockLink linkOf(Bytes block) {
    return node.ports.crypto().linkOf(block);
  }
}
