// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * A running gossip node: the API for embedders. Thread-safe.
 *
 * <p>Queries return the state after the node's last step and never block. Commands return a stage
 * that completes when the next query shows their effect; {@link Await} waits for it. A stage fails
 * with {@link IllegalStateException} if the node has stopped, and with {@link
 * UnknownChannelException} if the command names a channel that was not joined or was left. Invalid
 * arguments are rejected at once with {@link IllegalArgumentException}. Code of the embedder, such
 * as predicates and consumers, never runs on the node's own thread.
 */
public interface GossipService extends AutoCloseable {

  /**
   * This node as other peers see it: external endpoint, metadata, PKI-ID and its newest alive
   * message, without the internal endpoint.
   */
  NetworkMember selfMembershipInfo();

  /** The living members of all organizations, without this node; empty after {@link #close()}. */
  List<NetworkMember> peers();

  /**
   * This node's newest signed state info of a channel; empty if it is not in the channel, and for a
   * moment after joining. It may be older than the last {@link #updateLedgerHeight}.
   */
  Optional<SignedMessage> selfChannelInfo(ChannelId channel);

  /**
   * The living and eligible peers of a channel that have not left it, without this node; empty
   * after {@link #close()}.
   *
   * @throws UnknownChannelException if the channel was not joined, or was left
   */
  List<ChannelPeer> peersOfChannel(ChannelId channel);

  /**
   * A filter for the peers of a channel whose signed state info satisfies {@code predicate}, for
   * example because a policy requires a signature of such a peer. It uses the state of the node at
   * the time of each test, and runs on the thread that tests.
   *
   * @throws UnknownChannelException if the channel was not joined, or was left
   */
  Predicate<NetworkMember> peerFilter(ChannelId channel, Predicate<PeerSignature> predicate);

  /** All known identities, including that of this node. */
  List<ValidatedIdentity> identityInfo();

  /** Whether a peer is known to belong to this node's organization. */
  boolean isInMyOrg(PkiId peer);

  /**
   * Changes the metadata in the next alive messages.
   *
   * @throws IllegalArgumentException if it is longer than the setting {@code maxMetadataBytes}
   */
  CompletionStage<Void> updateMetadata(Bytes metadata);

  /**
   * Validates the identities that satisfy {@code suspect} again. Those that fail are removed, with
   * their membership and connections; so are unused ones. The predicate runs on the caller's
   * thread.
   *
   * @return completes when the validation has started: its results show a little later
   */
  CompletionStage<Void> suspectPeers(Predicate<ValidatedIdentity> suspect);

  /**
   * Joins a channel, or updates its configuration. A configuration with a lower sequence number
   * than the current one has no effect; a channel that was left has no current one. The
   * configuration is trusted. After joining, the channel has no ledger height: see {@link
   * #updateLedgerHeight}.
   *
   * @return completes when the configuration is in force; fails with {@link
   *     IllegalArgumentException} if it cannot be used, for example because of a malformed
   *     certificate
   */
  CompletionStage<Void> joinChan(ChannelConfig config);

  /**
   * Leaves a channel and informs its peers. The channel can be joined again. If it is not,
   * organizations that are in no other channel of this node are no longer trusted after two publish
   * intervals. Calls to join and to leave take effect in the order in which they were made.
   */
  CompletionStage<Void> leaveChan(ChannelId channel);

  /**
   * Reports that the embedder's ledger holds all blocks of a channel below {@code height},
   * unsigned. They are not delivered any more, and the next state info tells the height to other
   * peers.
   */
  CompletionStage<Void> updateLedgerHeight(long height, ChannelId channel);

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
   * Replaces the chaincodes in this node's state info of a channel, and publishes it at once.
   *
   * @throws IllegalArgumentException if they do not fit into a state info
   */
  CompletionStage<Void> updateChaincodes(List<Content.Chaincode> chaincodes, ChannelId channel);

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
   * Gossips a message of the embedder in its channel: a block, or a leadership message, which is
   * signed with this node's key on the calling thread. The message is not verified, and this node's
   * own subscribers do not get it. A block may be published again, and also after it was added to
   * the ledger.
   *
   * @return completes when the message is stored and the queue of blocks to push is short enough,
   *     so a caller that waits for it publishes no faster than the network forwards; peers that
   *     accepted nothing for two seconds do not count. Fails with {@link
   *     java.util.concurrent.RejectedExecutionException} if too many calls wait already, and with
   *     {@link ForkedBlockException} if a block does not belong to the chain of its channel; it is
   *     neither stored nor pushed then
   * @throws IllegalArgumentException if the tag does not match the content, the channel is missing,
   *     or the content is not one that embedders gossip
   * @throws dev.hearsay.domain.port.SigningException if this node's key cannot be used
   */
  CompletionStage<Void> gossip(GossipMessage message);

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
   * Sends an unsigned message to peers, best effort: what cannot be delivered is dropped and
   * counted. The tag is not checked.
   *
   * @param peers their PKI-IDs must be known
   * @return completes when the message is queued for sending, which does not promise delivery
   * @throws IllegalArgumentException if a peer has no PKI-ID, or a part of the message is missing
   */
  CompletionStage<Void> send(GossipMessage message, PeerAddress... peers);

  /**
   * Sends a message to some peers and waits for their acknowledgements.
   *
   * @param message sent unsigned, with a new nonce
   * @return the acknowledgements that arrived; fails with {@link NotEnoughPeersException} before
   *     anything is sent, or with {@link NotEnoughAcksException} afterwards
   */
  CompletionStage<AckReport> sendByCriteria(GossipMessage message, SendCriteria criteria);

  /**
   * Subscribes to verified messages of channels: blocks that others published, pushed state infos,
   * and leadership messages. The channel need not be joined yet.
   *
   * @throws IllegalArgumentException if the filter names a content that channels do not deliver
   */
  Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter);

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
   */
  default void serveBlocks(ChannelId channel, BlockReader ledger) {}

  /**
   * Subscribes to messages of other peers as they arrive, before any check, except for handshakes,
   * acknowledgements and empty messages.
   */
  Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter);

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

  /** Stops the node and closes its links. Further calls have no effect. */
  @Override
  void close();
}
