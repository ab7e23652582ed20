// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.BlockReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A node as the peer and a {@link ChannelLog} see it: the gossip service, and the operations that
 * only a node with a ledger needs. Thread-safe.
 */
@InternalApi
public interface CommitService extends GossipService {

  /** Reports a new ledger height, which may wait for the next input unless a writer waits. */
  @InternalApi
  void ledgerGrew(Input.Command.UpdateLedgerHeight update);

  /**
   * Gossips a ledger's block, and may complete {@code accepted} before it waits for the network.
   * With {@code accepted}, the dependent stages run on the node's thread, and must not block.
   */
  @InternalApi
  CompletionStage<Void> gossipBlock(
      ChannelId channel, long number, Bytes block, @Nullable CompletableFuture<Reply> accepted);

  /**
   * Subscribes to a channel's blocks on behalf of a ledger. While too many blocks are unread, only
   * the lowest missing blocks are delivered. Subscribe before joining the channel.
   */
  @InternalApi
  Feed<ChainNews> acceptChain(ChannelId channel);

  /** Sets the ledger from which a channel's old blocks are served, replacing any previous one. */
  @InternalApi
  void serveBlocks(ChannelId channel, BlockReader ledger);

  /**
   * Reports the height like {@link #updateLedgerHeight(long, ChannelId)}, with the hash that the
   * next block must contain. This method does not make the node fetch skipped blocks.
   *
   * @param lastHash the hash of the last block, or empty if it is unknown
   */
  @InternalApi
  CompletionStage<Void> updateLedgerHeight(long height, Bytes lastHash, ChannelId channel);

  /** Subscribes like {@link #accept}, for a reader that has no thread to wait with. */
  @InternalApi
  Feed<ChannelMessage> acceptAsFeed(MessageFilter<ChannelMessage> filter);

  /**
   * Subscribes to a type of private data message, but only to those that the application's
   * subscribers leave unanswered.
   */
  @InternalApi
  Subscription<IncomingMessage> acceptUnclaimed(Class<? extends Content> content);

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

  /** Sends a command that has no method of its own. */
  @InternalApi
  CompletionStage<Reply> request(Input.Command command);
}
