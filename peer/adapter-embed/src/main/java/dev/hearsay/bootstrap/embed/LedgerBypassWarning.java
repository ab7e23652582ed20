// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.service.BlockConsumer;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.PeerSignature;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.application.service.Subscription;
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
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.peer.channel.ChannelManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the application's calls to the gossip service, and warns once if a call bypasses one of
 * the node's own ledgers. Gossip never delivers a block that was gossiped locally or is below a
 * reported height, so the ledger stalls until it fetches that block itself.
 *
 * <p>This is not a dynamic proxy, because a proxy would wrap the checked exceptions that a
 * predicate written in Kotlin or Scala can throw.
 *
 * <p>The ledgers call the service directly, so they never cause the warning. Thread-safe.
 */
final class LedgerBypassWarning implements GossipService {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final GossipService service;
  private final ChannelManager channels;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  LedgerBypassWarning(GossipService service, ChannelManager channels) {
    this.service = service;

    this.channels = channels;
  }

  // ---- The calls that make gossip treat blocks as delivered

  @Override
  public CompletionStage<Void> updateLedgerHeight(long height, ChannelId channel) {
    CompletionStage<Void> result = service.updateLedgerHeight(height, channel);
    warn(channel, "updateLedgerHeight");
    return result;
  }

  @Override
  public CompletionStage<Void> gossip(GossipMessage message) {
    CompletionStage<Void> result = service.gossip(message);
    if (message.content() instanceof Content.DataMessage) {
      warn(message.channel(), "gossip");
    }
    return result;
  }

  @Override
  public CompletionStage<Void> gossipBlock(ChannelId channel, long number, Bytes block) {
    CompletionStage<Void> result = service.gossipBlock(channel, number, block);
    warn(channel, "gossipBlock");
    return result;
  }

  /** An application that has joined a channel through the service keeps that channel's ledger. */
  private void warn(ChannelId channel, String method) {
    if (channels.find(channel).isPresent() && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "channel '{}': service().{} bypasses the node's ledger, which can stall the ledger and"
              + " the block consumer; pass blocks to EmbeddedNode.publish, which also reports the"
              + " height",
          channel,
          method);
    }
  }

  // ---- The rest of GossipService

  @Override
  public ChannelLog follow(ChannelConfig config, ChannelStore store, BlockConsumer consumer) {
    return service.follow(config, store, consumer);
  }

  @Override
  public ChannelLog follow(
      ChannelConfig config, ChannelStore store, BlockConsumer consumer, GapPolicy gaps) {
    return service.follow(config, store, consumer, gaps);
  }

  @Override
  public NetworkMember selfMembershipInfo() {
    return service.selfMembershipInfo();
  }

  @Override
  public Optional<SignedMessage> selfChannelInfo(ChannelId channel) {
    return service.selfChannelInfo(channel);
  }

  @Override
  public CompletionStage<Void> send(GossipMessage message, PeerAddress... peers) {
    return service.send(message, peers);
  }

  @Override
  public CompletionStage<AckReport> sendByCriteria(GossipMessage message, SendCriteria criteria) {
    return service.sendByCriteria(message, criteria);
  }

  @Override
  public List<NetworkMember> peers() {
    return service.peers();
  }

  @Override
  public List<ChannelPeer> peersOfChannel(ChannelId channel) {
    return service.peersOfChannel(channel);
  }

  @Override
  public CompletionStage<Void> updateMetadata(Bytes metadata) {
    return service.updateMetadata(metadata);
  }

  @Override
  public CompletionStage<Void> updateChaincodes(
      List<Content.Chaincode> chaincodes, ChannelId channel) {
    return service.updateChaincodes(chaincodes, channel);
  }

  @Override
  public Predicate<NetworkMember> peerFilter(
      ChannelId channel, Predicate<PeerSignature> predicate) {
    return service.peerFilter(channel, predicate);
  }

  @Override
  public Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter) {
    return service.accept(filter);
  }

  @Override
  public Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter) {
    return service.acceptPassThrough(filter);
  }

  @Override
  public CompletionStage<Void> joinChan(ChannelConfig config) {
    return service.joinChan(config);
  }

  @Override
  public CompletionStage<Void> leaveChan(ChannelId channel) {
    return service.leaveChan(channel);
  }

  @Override
  public CompletionStage<Void> suspectPeers(Predicate<ValidatedIdentity> suspect) {
    return service.suspectPeers(suspect);
  }

  @Override
  public List<ValidatedIdentity> identityInfo() {
    return service.identityInfo();
  }

  @Override
  public boolean isInMyOrg(PkiId peer) {
    return service.isInMyOrg(peer);
  }

  @Override
  public void close() {
    service.close();
  }

  @Override
  public CompletionStage<Void> limitStoredBlocks(long maxBytes) {
    return service.limitStoredBlocks(maxBytes);
  }

  @Override
  public CompletionStage<Void> listInServiceDiscovery(boolean listed) {
    return service.listInServiceDiscovery(listed);
  }

  @Override
  public CompletionStage<Map<PkiId, Integer>> queuedMessages() {
    return service.queuedMessages();
  }

  @Override
  public CompletionStage<Void> connect(Seed seed) {
    return service.connect(seed);
  }

  @Override
  public CompletionStage<Void> contact(Seed peer) {
    return service.contact(peer);
  }

  @Override
  public GossipMetrics metrics() {
    return service.metrics();
  }

  @Override
  public NodeView view() {
    return service.view();
  }

  @Override
  public CompletionStage<Void> termination() {
    return service.termination();
  }

  @Override
  public boolean hasFailed() {
    return service.hasFailed();
  }
}
