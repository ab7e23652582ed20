// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.follower;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The gossip node, as the state machines of one channel see it. No method blocks. The stages fail
 * like those of {@code GossipService}, to which {@code ServiceGossip} connects a real channel.
 */
@InternalApi
public interface ChannelGossip {

  /** Returns the name of the channel. */
  ChannelId channel();

  /** Returns the state of the node. Thread-safe. */
  NodeView view();

  /** Returns the listener for the node's events. Thread-safe. */
  GossipMetrics metrics();

  /** Joins the channel, or updates its configuration. */
  CompletionStage<Void> join(ChannelConfig config);

  /** Leaves the channel. */
  CompletionStage<Void> leave();

  /** Sets the ledger from which other peers get old blocks. */
  void serve(BlockReader ledger);

  /** Sets which missing blocks the node must keep looking for, even if no peer has them. */
  void require(RequiredBlocks blocks);

  /** Reports the ledger's height and the hash of its last block. */
  CompletionStage<Void> updateHeight(long height, Bytes lastHash);

  /**
   * Reports a new height like {@link #updateHeight}, but more cheaply.
   *
   * @param advertised the height to tell other peers, which may be lower
   */
  void ledgerGrew(long height, Bytes lastHash, long advertised);

  /** Publishes a block to the local organization. Thread-safe. */
  CompletionStage<Void> publish(long number, Bytes block);

  /** Publishes a block, and may complete {@code accepted} before waiting for the network. */
  default CompletionStage<Void> publish(
      long number, Bytes block, CompletableFuture<Reply> accepted) {
    return publish(number, block);
  }

  /** Requests unverified blocks from a peer. The stage has no timeout. Thread-safe. */
  CompletionStage<List<Payload>> fetch(PeerAddress peer, RemoteStateRequest range);

  /** Lists the peers that may be sending a large response to a request of the given age. */
  CompletionStage<List<PkiId>> respondingPeers(Duration requestAge);

  /** Sends a command that has no method of its own. */
  CompletionStage<Reply> request(Command command);

  /** Sends a message to the other candidates in the channel's leader election. */
  void gossip(LeadershipMessage message);

  /** Passes the channel's blocks to a follower until the follower stops. */
  void subscribe(Follower follower);

  /** Passes the messages of the other candidates to a handler until the scope is closed. */
  void subscribe(LoopScope scope, Consumer<LeadershipMessage> handler);

  /**
   * Returns the node's memory for blocks that it has fetched as a leader but not published yet.
   * Thread-safe.
   */
  default long maxFetchedBytes() {
    return Long.MAX_VALUE;
  }

  /** Returns this channel's equal share of {@link #maxFetchedBytes}. Thread-safe. */
  default long fetchShareBytes() {
    return maxFetchedBytes() / Math.max(1, view().channels().size());
  }

  /** Returns this channel's memory for published blocks that wait behind a gap. Thread-safe. */
  default long maxWaitingBytes() {
    return Long.MAX_VALUE;
  }

  /** Returns the channel's live peers, or an empty list if the node is not in the channel. */
  default List<ChannelPeer> peers() {
    return view().channel(channel()).map(ChannelView::peers).orElse(List.of());
  }

  /** Returns the greatest height that a peer advertises, or 0 if there are no peers. */
  default long advertisedHeight() {
    return peers().stream()
        .mapToLong(peer -> peer.properties().ledgerHeight())
        .reduce(0, BlockNumbers::higher);
  }

  /** Returns whether a peer belongs to the local organization. */
  default boolean isLocal(PkiId peer) {
    NodeView node = view();
    return node.identityOf(peer).filter(known -> known.org().equals(node.org())).isPresent();
  }
}
