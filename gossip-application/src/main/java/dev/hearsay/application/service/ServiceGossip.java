// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.service;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Connects the state machines of one channel to a running node. */
@InternalApi
public record ServiceGossip(CommitService service, ChannelId channel) implements ChannelGossip {

  @Override
  public NodeView view() {
    return service.view();
  }

  @Override
  public GossipMetrics metrics() {
    return service.metrics();
  }

  @Override
  public long maxFetchedBytes() {
    return HeapLimits.ofThisProcess().fetchedBlocks();
  }

  @Override
  public long maxWaitingBytes() {
    return HeapLimits.ofThisProcess().batches() / Math.max(1, view().channels().size());
  }

  @Override
  public CompletionStage<Void> join(ChannelConfig config) {
    return service.joinChan(config);
  }

  @Override
  public CompletionStage<Void> leave() {
    return service.leaveChan(channel);
  }

  @Override
  public void serve(BlockReader ledger) {
    service.serveBlocks(channel, ledger);
  }

  @Override
  public void require(RequiredBlocks blocks) {
    var _ = service.request(new Input.Command.RequireEveryBlock(channel, blocks));
  }

  @Override
  public CompletionStage<Void> updateHeight(long height, Bytes lastHash) {
    return service.updateLedgerHeight(height, lastHash, channel);
  }

  @Override
  public void ledgerGrew(long height, Bytes lastHash, long advertised) {
    service.ledgerGrew(new Input.Command.UpdateLedgerHeight(channel, height, lastHash, advertised));
  }

  @Override
  public CompletionStage<Void> publish(long number, Bytes block) {
    return service.gossipBlock(channel, number, block, /* accepted= */ null);
  }

  @Override
  public CompletionStage<Void> publish(
      long number, Bytes block, CompletableFuture<Reply> accepted) {
    return service.gossipBlock(channel, number, block, accepted);
  }

  @Override
  public CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
    return service.respondingPeers(requestAge);
  }

  @Override
  public CompletionStage<List<Payload>> fetch(PeerAddress peer, RemoteStateRequest range) {
    return service.fetchBlocks(channel, peer, range);
  }

  @Override
  public CompletionStage<Reply> request(Input.Command command) {
    return service.request(command);
  }

  @Override
  public void gossip(LeadershipMessage message) {
    var _ = service.gossip(new GossipMessage(0, channel, Tag.CHAN_AND_ORG, message));
  }

  /**
   * {@inheritDoc} The node loop itself queues the events for the follower, because the node would
   * close a subscription that waits for a slow ledger. The backlog is still bounded, because a
   * block counts as unread until it is durable.
   */
  @Override
  public void subscribe(Follower follower) {
    feed(
        service.acceptChain(channel),
        follower.scope(),
        Runnable::run,
        event -> follower.receive(() -> apply(event, follower)),
        () -> follower.receive(() -> follower.then(follower::close)));
  }

  private static void apply(ChainNews event, Follower follower) {
    switch (event) {
      case ChainNews.Delivered(Item block) -> follower.add(block);
      case ChainNews.GivenUp(long from, long to) -> follower.giveUp(from, to);
      case ChainNews.Withdrawn(long from, long to) -> follower.withdraw(from, to);
    }
  }

  /**
   * {@inheritDoc} The channel's loop reads the messages, so any backlog stays in the bounded
   * subscription.
   */
  @Override
  public void subscribe(LoopScope scope, Consumer<LeadershipMessage> handler) {
    feed(
        service.acceptAsFeed(
            MessageFilter.<ChannelMessage>everything().in(channel).saying(LeadershipMessage.class)),
        scope,
        scope::execute,
        message -> scope.call(() -> handler.accept((LeadershipMessage) message.content())),
        () -> scope.call(scope::close));
  }

  /** Feeds a handler until the scope is closed. If the feed fails, so does the scope. */
  private static <T> void feed(
      Feed<T> messages, LoopScope scope, Executor executor, Consumer<T> handler, Runnable onEnd) {
    scope.onClose(messages::close);
    messages.feed(
        executor,
        handler,
        onEnd,
        thrown -> {
          scope.when(CompletableFuture.failedStage(thrown), never -> {});
          return false;
        });
  }
}
