// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.ChannelManager.JoinedChannel;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.delivery.ElectedDelivery;
import dev.hearsay.application.delivery.OrdererDelivery;
import dev.hearsay.application.delivery.SharedOrdererClient;
import dev.hearsay.application.history.BackfillStatus;
import dev.hearsay.application.history.NodeHistory;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Fetches the blocks that a node does not receive by gossip. New blocks come from orderers: always,
 * never, or only while the node is its organization's elected leader, depending on the settings.
 * Old blocks are fetched by a {@link NodeHistory}.
 */
final class BlockFetching {
  private final DeliveryClientSettings settings;
  private final NodeHistory history;
  private final Consumer<JoinedChannel> fetching;
  private final Consumer<ChannelId> stopping;
  private final Supplier<List<DeliveryView>> views;

  /**
   * Creates an instance that does not fetch any blocks yet.
   *
   * @param client creates the orderer client; called only if the node can become a leader
   * @param closer stops the delivery when closed; close it before the ledgers and the node
   * @throws dev.hearsay.domain.port.CommException if the TLS files cannot be used
   */
  BlockFetching(
      DeliveryClientSettings settings,
      GossipService service,
      MessageCryptoService crypto,
      Supplier<OrdererClient> client,
      Closer closer) {
    this.settings = settings;
    if (settings.leadership() == Leadership.NONE) {
      // The history of a node that cannot be a leader never asks for a client.
      history = closer.register(new NodeHistory(service, crypto, settings, client));
      fetching = channel -> {};
      stopping = channel -> {};
      views = List::of;
      return;
    }
    SharedOrdererClient shared = closer.register(new SharedOrdererClient(client.get()));
    history = closer.register(new NodeHistory(service, crypto, settings, shared::newView));
    OrdererDelivery delivery =
        closer.register(
            new OrdererDelivery(
                service, crypto, shared.newView(), settings.patience(), settings.gossipsBlocks()));
    views = delivery::views;
    if (settings.leadership() == Leadership.STATIC) {
      fetching =
          channel -> {
            delivery.stop(channel.follower().channel());
            delivery.start(channel.follower(), orderersOf(channel));
          };
      stopping = delivery::stop;
    } else {
      ElectedDelivery elected =
          closer.register(new ElectedDelivery(service, delivery, settings.election()));
      fetching = channel -> elected.start(channel.follower(), orderersOf(channel));
      stopping = elected::stop;
    }
  }

  /** Enables fetching for a channel that the node has joined or rejoined. */
  void fetch(JoinedChannel channel) {
    fetching.accept(channel);
    history.start(channel);
  }

  /**
   * Stops fetching for a channel that the node is about to leave, and withdraws from its election.
   */
  void stop(ChannelId channel) {
    stopping.accept(channel);
    history.stop(channel);
  }

  /** Returns the result of {@link OrdererDelivery#views}. */
  List<DeliveryView> views() {
    return views.get();
  }

  /** Returns the result of {@link NodeHistory#status}. */
  BackfillStatus backfill(ChannelId channel) {
    return history.status(channel);
  }

  private Supplier<OrderingService> orderersOf(JoinedChannel channel) {
    return () -> settings.overridden(channel.committer().orderers());
  }
}
