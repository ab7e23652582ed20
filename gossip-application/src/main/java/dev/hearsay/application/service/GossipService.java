// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * The API through which an application uses a running gossip node. Thread-safe.
 *
 * <p>The methods of Fabric's {@code gossipSvc} are inherited from {@link FabricGossipApi}. The
 * methods declared here are Hearsay's additions.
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
 * GossipMetrics listeners} and stores never run on the node's own thread. They may block, throw and
 * call the node.
 */
public interface GossipService extends FabricGossipApi, AutoCloseable {

  /**
   * Joins a channel, keeps its blocks in a store, and passes each block to a consumer, in order.
   * The consumer never gets a later block in place of a missing one. Returns once the node has
   * joined the channel.
   *
   * @param config the configuration to join with. If it has its {@linkplain ChannelConfig#block
   *     block}, the node {@linkplain ChannelLog applies the later updates} itself
   * @param store an empty store, or the one from an earlier run; the application closes it after
   *     the node
   * @throws IllegalArgumentException if the configuration cannot be used, or the store lacks its
   *     last block
   * @throws IllegalStateException if the node has already joined the channel, or has stopped
   */
  ChannelLog follow(ChannelConfig config, ChannelStore store, BlockConsumer consumer);

  /** Follows a channel like the other overload, with a choice about blocks that no peer has. */
  ChannelLog follow(
      ChannelConfig config, ChannelStore store, BlockConsumer consumer, GapPolicy gaps);

  /**
   * Opens a topic, in which nodes exchange events and questions. The handlers get the sender's
   * identity and the message. They run one at a time, and one that is slow or throws affects only
   * its topic.
   *
   * @param channel the channel whose {@linkplain #peersOfChannel readers} may be members, or {@link
   *     ChannelId#NONE} for the nodes of this node's organization. Only a channel's topic follows
   *     that channel's revocations
   * @param name 1 to 249 ASCII letters, digits, periods, hyphens or underscores
   * @param onQuestion returns the answer
   * @throws UnknownChannelException if the node has not joined the channel
   * @throws IllegalStateException if the topic is already open, or the node has stopped
   */
  Topic topic(
      ChannelId channel,
      String name,
      BiConsumer<ValidatedIdentity, Bytes> onEvent,
      BiFunction<ValidatedIdentity, Bytes, Bytes> onQuestion);

  /**
   * Limits the total size of the blocks that the node keeps for other peers, across all channels.
   * This limit applies in addition to the per-channel limit in the settings. When the total limit
   * is exceeded, the channel that uses the most memory drops its oldest blocks. The default is one
   * eighth of the heap.
   *
   * @throws IllegalArgumentException if {@code maxBytes} is negative
   */
  CompletionStage<Void> limitStoredBlocks(long maxBytes);

  /**
   * Sets whether Fabric peers see this node in its current and future channels. Their service
   * discovery lists a visible node if it has an external endpoint. With {@code false}, the node
   * tells Fabric peers that it has left its channels. They still exchange blocks with it, but send
   * it no private data, do not catch up from it, and ignore it in leader elections.
   *
   * <p>The gossip service on its own starts hidden, because an endorsement fails if a chosen node
   * does not acknowledge its private data. An embedded node stores that data, so it starts visible,
   * and hides only if it has an external endpoint.
   */
  CompletionStage<Void> listInServiceDiscovery(boolean listed);

  /**
   * Gossips a block, like {@link #gossip(GossipMessage)}. The node does not deliver the block to
   * its own subscribers. To store the block as well, use {@link ChannelLog#publish}.
   *
   * @param number the block's own number, unsigned. The node does not check it. With a wrong
   *     number, peers reject the block, and later calls can fail with {@link ForkedBlockException}
   * @param block the serialized block
   */
  CompletionStage<Void> gossipBlock(ChannelId channel, long number, Bytes block);

  /**
   * Returns the number of messages that this node has queued for each peer because the peer or the
   * network cannot keep up. Peers with no queued messages are omitted.
   */
  CompletionStage<Map<PkiId, Integer>> queuedMessages();

  /** Connects to a bootstrap or anchor peer, retrying until it responds. */
  CompletionStage<Void> connect(Seed seed);

  /**
   * Introduces this node to a peer that is not configured as a bootstrap or anchor peer, such as a
   * member that an earlier run of the node knew. In contrast to {@link #connect}, failures are not
   * reported, and the node gives up after a few minutes unless it is alone.
   */
  CompletionStage<Void> contact(Seed peer);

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
  boolean hasFailed();
}
