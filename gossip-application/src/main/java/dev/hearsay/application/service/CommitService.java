// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The operations of a node that only the commit path needs. New operations of this kind belong
 * here, and not in {@link GossipService}, which applications implement. Thread-safe.
 */
@InternalApi
public interface CommitService {

  /** Reports a new ledger height, which the node handles together with its next input. */
  @InternalApi
  void ledgerGrew(Input.Command.UpdateLedgerHeight update);

  /** Gossips a block, and may complete {@code accepted} before waiting for the network. */
  @InternalApi
  CompletionStage<Void> gossipBlock(
      ChannelId channel, long number, Bytes block, CompletableFuture<Reply> accepted);

  /**
   * Subscribes like {@link GossipService#acceptChain} for the node's own ledger, whose backlog is
   * never caused by a forgotten {@link BlockDelivery#done}.
   */
  @InternalApi
  Subscription<? extends ChainNews> acceptForLedger(ChannelId channel);

  /**
   * Sets whether a channel waits for missing blocks indefinitely instead of skipping them. The node
   * does not need to have joined the channel yet.
   */
  @InternalApi
  void requireEveryBlock(ChannelId channel, boolean required);

  /**
   * Requests a range of blocks from a peer, outside of the channel's own state transfer. The node
   * does not have to be in the channel, and neither verifies nor delivers the blocks.
   *
   * @return a stage with the blocks that the peer returned; it has no timeout, but fails with
   *     {@link IllegalStateException} if the link to the peer closes or cannot be opened
   */
  @InternalApi
  CompletionStage<List<Content.Payload>> fetchBlocks(
      ChannelId channel, PeerAddress peer, Content.RemoteStateRequest range);

  /** Lists the peers that may be sending a large response to a request of the given age. */
  @InternalApi
  CompletionStage<List<PkiId>> respondingPeers(Duration requestAge);

  /**
   * Sends a command that callers can do without. A wrapped node ignores it and replies {@link
   * Reply.Done}.
   */
  @InternalApi
  CompletionStage<Reply> request(Input.Command command);

  /** Returns the operations of a node, or of an application's wrapper around a node. */
  static CommitService of(GossipService service) {
    return service instanceof CommitService node ? node : new Wrapped(service);
  }

  /** Reaches a wrapped node through the methods that are kept for compatibility. */
  record Wrapped(GossipService service) implements CommitService {
    @Override
    public void ledgerGrew(Input.Command.UpdateLedgerHeight update) {
      service.ledgerGrew(update.height(), update.lastHash(), update.channel());
    }

    @Override
    public CompletionStage<Void> gossipBlock(
        ChannelId channel, long number, Bytes block, CompletableFuture<Reply> accepted) {
      return service.gossipBlock(channel, number, block);
    }

    @Override
    public Subscription<? extends ChainNews> acceptForLedger(ChannelId channel) {
      return service.acceptChain(channel);
    }

    @Override
    public void requireEveryBlock(ChannelId channel, boolean required) {
      service.requireEveryBlock(channel, required);
    }

    @Override
    public CompletionStage<List<Content.Payload>> fetchBlocks(
        ChannelId channel, PeerAddress peer, Content.RemoteStateRequest range) {
      return service.fetchBlocks(channel, peer, range);
    }

    @Override
    public CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
      return service.respondingPeers(requestAge);
    }

    @Override
    public CompletionStage<Reply> request(Input.Command command) {
      return CompletableFuture.completedStage(new Reply.Done());
    }
  }
}
