// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/**
 * A running gossip node: the API for embedders. Thread-safe.
 *
 * <p>The methods of Fabric's {@code gossipSvc} are inherited from {@link FabricGossipApi}. The
 * methods declared here are Hearsay's additions. A wrapper must forward the default methods, too:
 * {@link #limitStoredBlocks} and {@link #queuedMessages} fail by default, and {@link #serveBlocks}
 * only logs a warning.
 *
 * <p>Queries return the state after the node's last step and never block. Commands return a stage
 * that completes when the next query shows their effect; {@link Await} waits for it. A stage fails
 * with {@link IllegalStateException} if the node has stopped, and with {@link
 * UnknownChannelException} if the command names a channel that was not joined or was left. Invalid
 * arguments are rejected at once with {@link IllegalArgumentException}. Code of the embedder, such
 * as predicates and consumers, never runs on the node's own thread.
 */
public interface GossipService extends FabricGossipApi, AutoCloseable {

  /**
   * Like {@link #updateLedgerHeight(long, ChannelId)}, for a ledger from an earlier run: this node
   * does not know its last block, but rejects a next one that does not continue it.
   *
   * @param lastHash the hash of the last block, as {@link
   *     dev.hearsay.domain.port.MessageCryptoService#linkOf} returns it; empty if it is not known
   */
  default CompletionStage<Void> updateLedgerHeight(long height, Bytes lastHash, ChannelId channel) {
    return updateLedgerHeight(height, channel);
  }

  /**
   * Reports a new ledger height after each block or group of blocks. It costs less than {@link
   * #updateLedgerHeight(long, Bytes, ChannelId)}, since nobody waits for it: the node may take it
   * together with what it gets next, at most 50 ms later.
   *
   * @param lastHash the hash of the last block; empty if it is not known
   */
  default void ledgerGrew(long height, Bytes lastHash, ChannelId channel) {
    var ignored = updateLedgerHeight(height, lastHash, channel);
  }

  /**
   * Limits the bytes of the blocks that all channels together store for other peers, beside the
   * limit of each channel in the settings. When there are more, the channel that uses most drops
   * its oldest blocks. Without this call, it is an eighth of the heap.
   *
   * @throws IllegalArgumentException if it is negative
   * @throws UnsupportedOperationException if this implementation has no such limit
   */
  default CompletionStage<Void> limitStoredBlocks(long maxBytes) {
    throw new UnsupportedOperationException("limitStoredBlocks");
  }

  /**
   * Gossips a block, like {@link #gossip(GossipMessage)}. The node does not deliver it to its own
   * subscribers: {@link dev.hearsay.application.ledger.LedgerFollower#publish} also appends it to
   * the ledger.
   *
   * @param number the number of the block, unsigned
   * @param block the serialized block
   */
  default CompletionStage<Void> gossipBlock(ChannelId channel, long number, Bytes block) {
    Content content = new Content.DataMessage(new Content.Payload(number, block, List.of()));
    return gossip(new GossipMessage(0, channel, Tag.CHAN_AND_ORG, content));
  }

  /**
   * Subscribes to the blocks of a channel for a ledger. Each block counts as unread until {@link
   * BlockDelivery#done()}. While too many are unread, only the lowest missing blocks are still
   * delivered. If the channel stops waiting for a block, the reader gets {@link BlockNews.GivenUp}.
   * If a block above a gap turns out to belong to a fork, the right one with the same number is
   * delivered as well. The channel need not be joined yet.
   */
  Subscription<BlockNews> acceptBlocks(ChannelId channel);

  /**
   * Like {@link #acceptBlocks}, but the reader also learns which blocks belong to a fork, before
   * the right ones are delivered.
   */
  default Subscription<? extends ChainNews> acceptChain(ChannelId channel) {
    return acceptBlocks(channel);
  }

  /**
   * Sets the ledger from which old blocks of a channel are read for other peers, instead of an
   * earlier one. Without one, they only get blocks that the node has in memory. {@link
   * dev.hearsay.application.ledger.LedgerFollower} does this for its ledger.
   *
   * <p>The default cannot serve the ledger, and logs a warning that says so.
   */
  default void serveBlocks(ChannelId channel, BlockReader ledger) {
    LoggerFactory.getLogger(GossipService.class)
        .warn(
            "channel {}: other peers cannot fetch old blocks from this node's ledger, because {}"
                + " does not implement GossipService.serveBlocks",
            channel,
            getClass().getName());
  }

  /**
   * The number of messages that this node has queued for each peer, because the peer or the network
   * is slower than the node; peers without any are left out.
   *
   * @return fails with {@link UnsupportedOperationException} if this implementation has no queues
   */
  default CompletionStage<Map<PkiId, Integer>> queuedMessages() {
    return CompletableFuture.failedStage(new UnsupportedOperationException("queuedMessages"));
  }

  /** Connects to a bootstrap or anchor peer, and retries until it answers. */
  CompletionStage<Void> connect(Seed seed);

  /**
   * The listener for this node's events. Components above gossip report their own events to it,
   * such as commits and private data, so that they appear under Fabric's metric names, too.
   */
  GossipMetrics metrics();

  /** The state of the node after its last step. */
  NodeView view();

  /**
   * Completes after {@link #close()}, or exceptionally, with what was thrown, if a bug ended the
   * node. Pending commands have failed by then. Dependent stages may run on the node's own thread,
   * so they must be brief.
   */
  CompletionStage<Void> termination();

  /**
   * Whether the node has failed. Unlike {@link #termination()}, a running node answers this before
   * it cleans up, and even when the heap is exhausted.
   */
  default boolean hasFailed() {
    return termination().toCompletableFuture().isCompletedExceptionally();
  }
}
