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
 * gossipSvc} interface ({@code gossip/service/gossip_service.go}), in the same order. The names are
 * Fabric's, except that {@code Accept} is split into {@link #accept} and {@link
 * #acceptPassThrough}, and {@code Stop} is {@link #close}.
 *
 * <p>{@link GossipService} describes threading and failures for all methods.
 */
public interface FabricGossipApi extends AutoCloseable {

  /**
   * This node as other peers see it: external endpoint, metadata, PKI-ID and its newest alive
   * message, without the internal endpoint.
   */
  NetworkMember selfMembershipInfo();

  /**
   * This node's newest signed state info of a channel; empty if it is not in the channel, and for a
   * moment after joining. It may be older than the last {@link #updateLedgerHeight}.
   */
  Optional<SignedMessage> selfChannelInfo(ChannelId channel);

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

  /** The living members of all organizations, without this node; empty after {@link #close()}. */
  List<NetworkMember> peers();

  /**
   * The living and eligible peers of a channel that have not left it, without this node; empty
   * after {@link #close()}.
   *
   * @throws UnknownChannelException if the channel was not joined, or was left
   */
  List<ChannelPeer> peersOfChannel(ChannelId channel);

  /**
   * Changes the metadata in the next alive messages.
   *
   * @throws IllegalArgumentException if it is longer than the setting {@code maxMetadataBytes}
   */
  CompletionStage<Void> updateMetadata(Bytes metadata);

  /**
   * Reports that the embedder's ledger holds all blocks of a channel below {@code height},
   * unsigned. They are not delivered any more, and the next state info tells the height to other
   * peers.
   */
  CompletionStage<Void> updateLedgerHeight(long height, ChannelId channel);

  /**
   * Replaces the chaincodes in this node's state info of a channel, and publishes it at once.
   *
   * @throws IllegalArgumentException if they do not fit into a state info
   */
  CompletionStage<Void> updateChaincodes(List<Content.Chaincode> chaincodes, ChannelId channel);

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
   * A filter for the peers of a channel whose signed state info satisfies {@code predicate}, for
   * example because a policy requires a signature of such a peer. It uses the state of the node at
   * the time of each test, and runs on the thread that tests.
   *
   * @throws UnknownChannelException if the channel was not joined, or was left
   */
  Predicate<NetworkMember> peerFilter(ChannelId channel, Predicate<PeerSignature> predicate);

  /**
   * Subscribes to verified messages of channels: blocks that others published, pushed state infos,
   * and leadership messages. The channel need not be joined yet. This is Fabric's {@code Accept}
   * with {@code passThrough} set to false.
   *
   * @throws IllegalArgumentException if the filter names a content that channels do not deliver
   */
  Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter);

  /**
   * Subscribes to messages of other peers as they arrive, before any check, except for handshakes,
   * acknowledgements and empty messages. This is Fabric's {@code Accept} with {@code passThrough}
   * set to true.
   */
  Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter);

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
   * Validates the identities that satisfy {@code suspect} again. Those that fail are removed, with
   * their membership and connections; so are unused ones. The predicate runs on the caller's
   * thread.
   *
   * @return completes when the validation has started: its results show a little later
   */
  CompletionStage<Void> suspectPeers(Predicate<ValidatedIdentity> suspect);

  /** All known identities, including that of this node. */
  List<ValidatedIdentity> identityInfo();

  /** Whether a peer is known to belong to this node's organization. */
  boolean isInMyOrg(PkiId peer);

  /**
   * Stops the node and closes its links. Further calls have no effect. This is Fabric's {@code
   * Stop}.
   */
  @Override
  void close();
}
