// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/**
 * The API through which an application uses a running gossip node. Thread-safe.
 *
 * <p>The methods of Fabric's {@code gossipSvc} are inherited from {@link FabricGossipApi}. The
 * methods declared here are Hearsay's additions. A class that wraps a service must also forward the
 * default methods, because the default implementations of {@link #limitStoredBlocks}, {@link
 * #listInServiceDiscovery} and {@link #queuedMessages} fail, and that of {@link #serveBlocks} only
 * logs a warning.
 *
 * <p><b>Results.</b> Queries return the state after the node's last step and never block. Commands
 * return a stage that completes once their effect is visible to queries. Use {@link Await} to wait
 * for a stage. A stage fails with {@link IllegalStateException} if the node has stopped, and with
 * {@link UnknownChannelException} if the command refers to a channel that the node has not joined
 * or has left.
 *
 * <p><b>Order.</b> The commands of one thread take effect in the order of the calls, so there is no
 * need to wait for one stage before the next call. The only exception is that a slow join or leave
 * delays just the commands for its own channel. If too many of those are waiting, further ones fail
 * with {@link java.util.concurrent.RejectedExecutionException}. If an application calls faster than
 * the node can work, a call blocks for up to a second.
 *
 * <p><b>Isolation.</b> No argument or callback can stop the node, unless it exhausts the heap. An
 * invalid argument, such as a null anywhere inside it, is rejected on the caller's thread with an
 * {@link IllegalArgumentException} that names the parameter. Predicates, consumers, {@linkplain
 * GossipMetrics listeners} and ledgers never run on the node's own thread. They may block, throw
 * and call the node.
 *
 * <p><b>Wrappers.</b> A wrapper hides the internal {@code CommitService}. In a hand-assembled node,
 * {@code ElectedDelivery} then notices a dead leader only by a timeout, and its followers do not
 * coordinate standing in.
 */
public interface GossipService extends FabricGossipApi, AutoCloseable {

  /**
   * Reports the height like {@link #updateLedgerHeight(long, ChannelId)}, for a ledger that was
   * written during an earlier run. The node has not seen that ledger's last block, so it needs the
   * block's hash to check that the next block continues the chain.
   *
   * @param lastHash the hash of the last block as returned by {@link
   *     dev.hearsay.domain.port.MessageCryptoService#linkOf}, or empty if unknown
   */
  default CompletionStage<Void> updateLedgerHeight(long height, Bytes lastHash, ChannelId channel) {
    return updateLedgerHeight(height, channel);
  }

  /**
   * Limits the total size of the blocks that the node keeps for other peers, across all channels.
   * This limit applies in addition to the per-channel limit in the settings. When the total limit
   * is exceeded, the channel that uses the most memory drops its oldest blocks. The default is one
   * eighth of the heap.
   *
   * @throws IllegalArgumentException if {@code maxBytes} is negative
   * @throws UnsupportedOperationException if this implementation has no such limit
   */
  default CompletionStage<Void> limitStoredBlocks(long maxBytes) {
    throw new UnsupportedOperationException("limitStoredBlocks");
  }

  /**
   * Sets whether Fabric's service discovery lists this node, in all current and future channels. By
   * default, a node is listed if it has an external endpoint, like a Fabric peer. With {@code
   * false}, such a node tells Fabric peers that it has left its channels. They then send it no
   * private data, do not catch up from it, and ignore it in leader elections. The setting has no
   * effect on a node without an external endpoint, which is never listed.
   *
   * @throws UnsupportedOperationException if this implementation cannot hide
   */
  default CompletionStage<Void> listInServiceDiscovery(boolean listed) {
    throw new UnsupportedOperationException("listInServiceDiscovery");
  }

  /**
   * Gossips a block, like {@link #gossip(GossipMessage)}. The node does not deliver the block to
   * its own subscribers. To append it to the ledger as well, a hand-assembled node uses {@code
   * LedgerFollower.publish}.
   *
   * @param number the block's own number, unsigned. The node does not check it. With a wrong
   *     number, peers reject the block, and later calls can fail with {@link ForkedBlockException}
   * @param block the serialized block
   */
  default CompletionStage<Void> gossipBlock(ChannelId channel, long number, Bytes block) {
    Content content = new Content.DataMessage(new Content.Payload(number, block, List.of()));
    return gossip(new GossipMessage(0, channel, Tag.CHAN_AND_ORG, content));
  }

  /**
   * Subscribes to a channel's blocks on behalf of a ledger. Each block counts as unread until
   * {@link BlockDelivery#done()} is called. While too many blocks are unread, only the lowest
   * missing blocks are delivered. If the channel stops waiting for a block, the reader receives
   * {@link BlockNews.GivenUp}. If a block after a gap turns out to belong to a fork, the correct
   * block with the same number is delivered as well. The node does not need to have joined the
   * channel yet.
   */
  Subscription<BlockNews> acceptBlocks(ChannelId channel);

  /**
   * Subscribes like {@link #acceptBlocks}, but before delivering the correct blocks, also tells the
   * reader which blocks belong to a fork.
   */
  default Subscription<? extends ChainNews> acceptChain(ChannelId channel) {
    return acceptBlocks(channel);
  }

  /**
   * Sets the ledger from which a channel's old blocks are served to other peers, replacing any
   * previous ledger. Without a ledger, peers receive only the blocks that the node has in memory.
   * The peer calls this for its own ledgers.
   *
   * <p>The default implementation cannot serve the ledger and logs a warning.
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
   * Sets whether a channel waits indefinitely for missing blocks. By default, a channel skips the
   * blocks that no reachable peer has, which can happen within seconds while their only holder is
   * down. Require every block only if the application {@linkplain #serveBlocks serves} the blocks
   * below its height. The node does not need to have joined the channel yet.
   *
   * <p><b>A wrapper must forward this method.</b> The default implementation does nothing.
   */
  default void requireEveryBlock(ChannelId channel, boolean required) {}

  /**
   * Returns the number of messages that this node has queued for each peer because the peer or the
   * network cannot keep up. Peers with no queued messages are omitted.
   *
   * @return a stage with the counts; it fails with {@link UnsupportedOperationException} if this
   *     implementation has no queues
   */
  default CompletionStage<Map<PkiId, Integer>> queuedMessages() {
    return CompletableFuture.failedStage(new UnsupportedOperationException("queuedMessages"));
  }

  /** Connects to a bootstrap or anchor peer, retrying until it responds. */
  CompletionStage<Void> connect(Seed seed);

  /**
   * Introduces this node to a peer that is not configured as a bootstrap or anchor peer, such as a
   * member that an earlier run of the node knew. In contrast to {@link #connect}, failures are not
   * reported, and the node gives up after a few minutes unless it is alone. The default
   * implementation calls {@link #connect}.
   */
  default CompletionStage<Void> contact(Seed peer) {
    return connect(peer);
  }

  /**
   * Returns the listener for this node's events. Components built on top of gossip report their own
   * events to this listener, so events such as commits and private data handling also appear under
   * Fabric's metric names.
   */
  GossipMetrics metrics();

  /** Returns the state of the node after its last step. */
  NodeView view();

  /**
   * Returns a stage that completes after {@link #close()}, or completes exceptionally with the
   * cause if a bug stopped the node. All pending commands have failed by then. Dependent stages may
   * run on the node's own thread, so they must finish quickly. A node that has failed must still be
   * closed.
   *
   * <p>As with any stage, each dependent stage and each result of {@code toCompletableFuture()}
   * stays in memory until this one completes. A health check should therefore call {@link
   * #hasFailed}.
   */
  CompletionStage<Void> termination();

  /**
   * Returns whether the node has failed. Unlike {@link #termination()}, this method reports a
   * failure without waiting for the running node to clean up, and it works even when the heap is
   * exhausted.
   */
  default boolean hasFailed() {
    return termination().toCompletableFuture().isCompletedExceptionally();
  }

  // ---- Kept for compatibility. The commit path calls these only on an application's wrapper.

  /**
   * Reports a new ledger height without waiting for a result; kept for compatibility. The node can
   * handle the report together with its next input, at most 50 ms later.
   *
   * @param lastHash the hash of the last block, or empty if unknown
   */
  default void ledgerGrew(long height, Bytes lastHash, ChannelId channel) {
    var ignored = updateLedgerHeight(height, lastHash, channel);
  }

  /** Requests unverified blocks from a peer; kept for compatibility. Fails by default. */
  @InternalApi
  default CompletionStage<List<Content.Payload>> fetchBlocks(
      ChannelId channel, PeerAddress peer, Content.RemoteStateRequest range) {
    return CompletableFuture.failedStage(new UnsupportedOperationException("fetchBlocks"));
  }

  /** Lists the peers that may be responding; kept for compatibility. Lists none by default. */
  @InternalApi
  default CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
    return CompletableFuture.completedStage(List.of());
  }
}
