// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * The part of {@link GossipService} that corresponds to the 18 methods of Fabric's {@code
 * gossipSvc} interface ({@code gossip/service/gossip_service.go}). The methods appear in the same
 * order and have the same names as in Fabric, except that {@code Accept} is split into {@link
 * #accept} and {@link #acceptPassThrough}, and {@code Stop} is named {@link #close}.
 *
 * <p>{@link GossipService} describes the threading and failure behavior of all methods.
 */
public interface FabricGossipApi extends AutoCloseable {

  /**
   * Returns this node as other peers see it: its external endpoint, metadata, PKI-ID and latest
   * heartbeat, but not its internal endpoint.
   */
  NetworkMember selfMembershipInfo();

  /**
   * Returns this node's latest signed StateInfo for a channel. The result is empty if the node is
   * not in the channel or has only just joined it. The StateInfo can take one publish interval to
   * reflect a call to {@link #updateLedgerHeight}.
   */
  Optional<SignedMessage> selfChannelInfo(ChannelId channel);

  /**
   * Sends an unsigned message to peers on a best-effort basis. Messages that cannot be delivered
   * are dropped and counted. The tag is not checked.
   *
   * <p>By default, at most 200 messages or 8 MiB are queued for a peer. The same limit applies to
   * {@link #sendByCriteria}, which reports the messages that exceed it. To send a burst, wait for
   * each stage of that method, or keep the outstanding messages below the limit.
   *
   * @param peers the recipients, whose PKI-IDs must be known
   * @return a stage that completes when the message is queued for sending, which does not guarantee
   *     delivery
   * @throws IllegalArgumentException if a peer has no PKI-ID, or the message is larger than the
   *     transport allows
   */
  CompletionStage<Void> send(GossipMessage message, PeerAddress... peers);

  /**
   * Sends a message to the peers selected by the criteria and collects their acknowledgments. The
   * call does not wait for room in a peer's {@linkplain #send queue}: if that queue is full, the
   * peer's acknowledgment fails immediately with {@code LANE_FULL}.
   *
   * @param message the message, which is sent unsigned and with a new nonce
   * @return a stage that completes with the acknowledgments received; it fails with {@link
   *     NotEnoughPeersException} before anything is sent, or with {@link NotEnoughAcksException}
   *     afterward
   */
  CompletionStage<AckReport> sendByCriteria(GossipMessage message, SendCriteria criteria);

  /**
   * Returns the live members of all organizations, excluding this node. The list is empty after
   * {@link #close()}.
   */
  List<NetworkMember> peers();

  /**
   * Returns the live, eligible peers that are currently in a channel, excluding this node. The list
   * is empty after {@link #close()}.
   *
   * @throws UnknownChannelException if the node has left the channel, or has neither joined nor
   *     begun to join it
   */
  List<ChannelPeer> peersOfChannel(ChannelId channel);

  /**
   * Changes the metadata in future heartbeats. An isolated change is pushed within a fraction of
   * the heartbeat interval.
   *
   * @throws IllegalArgumentException if the metadata is larger than the {@code maxMetadataBytes}
   *     setting
   */
  CompletionStage<Void> updateMetadata(Bytes metadata);

  /**
   * Reports that the application's ledger for a channel holds all blocks below {@code height},
   * which is unsigned. These blocks are no longer delivered, and the next StateInfo advertises the
   * height to other peers. Blocks arrive in any order, so report the lowest missing number, not the
   * number after the latest block.
   *
   * <p>After the first call, the node keeps fetching the blocks that it has skipped, in order from
   * the highest reported height. It delivers each of them once, if a peer supplies it.
   *
   * <p>A channel starts at height 1, so a height of 0 counts as 1. A lower height than before is
   * advertised, but does not bring back the blocks below the earlier height. To receive those
   * blocks again, leave the channel and rejoin it.
   */
  CompletionStage<Void> updateLedgerHeight(long height, ChannelId channel);

  /**
   * Replaces the chaincodes in this node's StateInfo for a channel, and publishes the StateInfo
   * immediately.
   *
   * @return a stage that completes when {@link #selfChannelInfo} shows the chaincodes. If signing
   *     fails or takes longer than five seconds, the stage completes anyway, and the node publishes
   *     the chaincodes as soon as it can sign again
   * @throws IllegalArgumentException if the chaincodes do not fit in a StateInfo
   */
  CompletionStage<Void> updateChaincodes(List<Content.Chaincode> chaincodes, ChannelId channel);

  /**
   * Gossips a block or a leadership message in its channel on behalf of the application. A
   * leadership message is signed with this node's key on the calling thread. The node does not
   * verify the message or deliver it to its own subscribers. A block may be published more than
   * once, even after it has been added to the ledger.
   *
   * @return a stage that completes when the message is stored and the backlog of blocks to push is
   *     small enough, even if no peer is known yet. It does not confirm delivery. A caller that
   *     waits for this stage therefore publishes no faster than the network can forward blocks. If
   *     a peer has not accepted any data for two seconds, the blocks queued for it are excluded
   *     from the backlog. The stage fails with {@link
   *     java.util.concurrent.RejectedExecutionException} if too many calls are already waiting. It
   *     fails with {@link ForkedBlockException} if a block does not belong to its channel's chain;
   *     such a block is neither stored nor pushed.
   * @throws IllegalArgumentException if the tag does not match the content, the channel is missing,
   *     or applications may not gossip this type of content
   * @throws dev.hearsay.domain.port.SigningException if this node's key cannot be used
   */
  CompletionStage<Void> gossip(GossipMessage message);

  /**
   * Returns a filter that matches the channel peers whose signed StateInfo satisfies {@code
   * predicate}. One use is to find peers whose signatures satisfy a policy. Each evaluation of the
   * filter uses the node's current state and runs on the calling thread.
   *
   * @throws UnknownChannelException if the node has not joined the channel or has left it
   */
  Predicate<NetworkMember> peerFilter(ChannelId channel, Predicate<PeerSignature> predicate);

  /**
   * Subscribes to verified channel messages: blocks published by other peers, pushed StateInfo
   * messages, and leadership messages. The node does not need to have joined the channel yet. This
   * is Fabric's {@code Accept} with {@code passThrough} set to false.
   *
   * @throws IllegalArgumentException if the filter specifies a content type that channels do not
   *     deliver
   */
  Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter);

  /**
   * Subscribes to messages from other peers as they arrive, before they are checked. Handshakes,
   * acknowledgments and empty messages are excluded. This is Fabric's {@code Accept} with {@code
   * passThrough} set to true.
   *
   * <p>The node still handles these messages itself, with one exception. To take over state
   * transfer, name {@link Content.RemoteStateRequest}, {@link Content.RemoteStateResponse} or both
   * in {@link MessageFilter#saying}. The node then leaves messages of that type to the application.
   *
   * <p>Peers wait for an answer to private data, and to requests for private data or blocks. If the
   * node has nothing to offer, it says so, unless a subscription selects the message. In that case,
   * the application should answer, or else the peer waits for its timeout.
   */
  Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter);

  /**
   * Joins a channel or updates its configuration. A configuration with a lower sequence number than
   * the current one is rejected: the stage fails, and the current one stays in effect. This rule
   * does not apply when the node rejoins a channel that it has left, because that channel no longer
   * has a current configuration. The node trusts the given configuration. A newly joined channel
   * has the ledger height 1, because block 0 is the join block in Fabric. Block 0 is therefore
   * never delivered, and gossiping it causes a warning.
   *
   * <p>After an update, the node verifies the channel's peers again. Blocks and the channel's
   * direct messages for a peer wait for that peer's verdict, and are dropped if the update has
   * excluded the peer. The stage does not wait for the verdicts.
   *
   * @return a stage that completes when the configuration is in effect; it fails with {@link
   *     IllegalArgumentException} if the configuration cannot be used, for example because of a
   *     malformed certificate
   */
  CompletionStage<Void> joinChan(ChannelConfig config);

  /**
   * Leaves a channel and notifies its peers. Blocks that were gossiped earlier get up to two
   * seconds to be sent first. The channel can be joined again. If it is not rejoined within two
   * StateInfo publish intervals, the node stops trusting the channel's organizations, except those
   * that also belong to one of the node's other channels.
   */
  CompletionStage<Void> leaveChan(ChannelId channel);

  /**
   * Revalidates the identities that satisfy {@code suspect}. Identities that fail validation or are
   * unused are removed, along with the corresponding members and connections. The predicate runs on
   * the caller's thread.
   *
   * @return a stage that completes when validation has started; the results become visible shortly
   *     afterward
   */
  CompletionStage<Void> suspectPeers(Predicate<ValidatedIdentity> suspect);

  /** Returns all known identities, including this node's own. */
  List<ValidatedIdentity> identityInfo();

  /** Returns whether a peer is known to belong to this node's organization. */
  boolean isInMyOrg(PkiId peer);

  /**
   * Stops the node, and releases its port and threads. Any thread may call this method, any number
   * of times, and an interrupt does not cut it short. This is Fabric's {@code Stop}.
   *
   * <p>Messages that were passed to the node earlier get up to two seconds to leave, whether or not
   * their stages were awaited. Leadership messages get 100 ms. A node that has sent nothing
   * recently does not wait. The commands that are still pending then fail.
   *
   * <p>The running consumers of {@linkplain GossipService#follow followed channels} first get 20
   * seconds in total, during which they can use the node and its logs. The stores then get another
   * 20 seconds to save the positions. Only an abandoned consumer gets its block again after a
   * restart.
   *
   * <p>No listener or consumer is called after this method has returned. A subscription's running
   * consumer can use the node for at least another second, and is abandoned four seconds after the
   * node has stopped. No consumer is ever interrupted. Each listener has half a second for its
   * backlog, and five seconds for the events that closing causes. A listener that does not return
   * is interrupted after 20 seconds. If a listener calls this method, it returns immediately, and
   * all of this holds for the completion of {@link GossipService#termination} instead. If a failure
   * has already completed that stage, call this method again from another thread to wait.
   *
   * @throws IllegalStateException if the transport could not be closed; everything else has been
   *     released
   */
  @Override
  void close();
}
