// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.testkit.lab.load.DeliveryTracker;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The channel that all nodes in a {@link LocalNetwork} join. The first running node of each
 * organization publishes the blocks, as an elected leader would.
 */
final class LocalChannel {
  static final ChannelId NAME = ChannelId.of("mychannel");

  private final DeliveryTracker deliveries;
  private final RecentBlocks blocks = new RecentBlocks();

  /**
   * Creates a channel that no node has joined yet.
   *
   * @param deliveries the tracker to notify of each published and received block
   */
  LocalChannel(DeliveryTracker deliveries) {
    this.deliveries = deliveries;
  }

  /** Returns a listener that records when a node commits each block. */
  CommitListener listenerOf(String node) {
    return new Commits(node, deliveries);
  }

  private static final class Commits extends CommitListener.Ignoring {
    private final String node;
    private final DeliveryTracker deliveries;

    Commits(String node, DeliveryTracker deliveries) {
      this.node = node;
      this.deliveries = deliveries;
    }

    @Override
    public void committing(ChannelId channel, long number, Bytes block) {
      deliveries.received(node, number, System.nanoTime());
    }
  }

  /**
   * Publishes a block through several nodes. A node that is missing earlier blocks receives those
   * too, as it would from an orderer. This is necessary because the node's whole organization may
   * have been down when the earlier blocks were published.
   *
   * @return a stage that completes when all of the nodes can accept another block
   */
  CompletionStage<?> publish(Content.Payload block, List<LocalNode> publishers) {
    deliveries.published(block.number(), System.nanoTime());
    blocks.add(block);
    return CompletableFuture.allOf(
        publishers.stream()
            .flatMap(node ->
                node.ledger().stream().map(ledger -> publishMissing(node.slot().name(), ledger)))
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletionStage<Void> publishMissing(String node, ChannelLifecycle ledger) {
    CompletionStage<Void> all = CompletableFuture.completedStage(null);
    for (Content.Payload block : blocks.from(ledger.committer().height())) {
      all = all.thenCompose(_ -> publish(block, node, ledger::publish));
    }
    return all;
  }

  /** Publishes a block through a node. */
  CompletionStage<Void> publish(
      Content.Payload block, String node, BiFunction<Long, Bytes, CompletionStage<Void>> ledger) {
    deliveries.publishedBy(node, block.number());
    return ledger
        .apply(block.number(), block.block())
        .exceptionallyCompose(LocalChannel::ignoreStopped);
  }

  /** Ignores the failure that occurs when a node is stopped while it is publishing. */
  private static CompletionStage<Void> ignoreStopped(Throwable thrown) {
    return thrown.getCause() instanceof IllegalStateException
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(thrown);
  }

  /** Returns whether a node sees another node from the same organization as a channel member. */
  static boolean sees(LocalNode observer, NodeSlot other) {
    return membersSeenBy(observer)
        .anyMatch(member -> member.internalEndpoint().equals(other.internalEndpoint()));
  }

  static Stream<NetworkMember> membersSeenBy(LocalNode observer) {
    return observer.view().flatMap(view -> view.channel(NAME)).map(ChannelView::peers).stream()
        .flatMap(Collection::stream)
        .map(ChannelPeer::member);
  }

  /** Returns the ledger height that a node advertises, or 0 if it is not in the channel. */
  static long height(NodeView view) {
    return view.channel(NAME).map(ChannelView::ledgerHeight).orElse(0L);
  }
}
