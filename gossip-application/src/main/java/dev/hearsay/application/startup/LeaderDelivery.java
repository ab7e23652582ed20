// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.ChannelManager.JoinedChannel;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.delivery.ElectedDelivery;
import dev.hearsay.application.delivery.OrdererDelivery;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Has a node fetch the blocks of its channels from orderers: always, while its organization has
 * elected it, or never, as the settings say.
 */
final class LeaderDelivery {
  private final DeliveryClientSettings settings;
  private final Consumer<JoinedChannel> fetching;
  private final Supplier<List<DeliveryView>> views;

  /**
   * Fetches no blocks yet.
   *
   * @param client creates the orderer client; called only if the node may lead
   * @param closer ends the delivery; close it before the ledgers and the node
   * @throws dev.hearsay.domain.port.CommException if the TLS files cannot be used
   */
  LeaderDelivery(
      DeliveryClientSettings settings,
      GossipService service,
      MessageCryptoService crypto,
      Supplier<OrdererClient> client,
      Closer closer) {
    this.settings = settings;
    if (settings.leadership() == Leadership.NONE) {
      fetching = channel -> {};
      views = List::of;
      return;
    }
    OrdererDelivery delivery =
        closer.register(
            new OrdererDelivery(
                service, crypto, client.get(), settings.patience(), settings.gossipsBlocks()));
    views = delivery::views;
    if (settings.leadership() == Leadership.STATIC) {
      fetching =
          channel -> {
            delivery.stop(channel.follower().channel());
            delivery.start(channel.follower(), orderersOf(channel));
          };
    } else {
      ElectedDelivery elected =
          closer.register(new ElectedDelivery(service, delivery, settings.election()));
      fetching = channel -> elected.start(channel.follower(), orderersOf(channel));
    }
  }

  /** The node has joined a channel, perhaps again, and may fetch its blocks from now on. */
  void fetch(JoinedChannel channel) {
    fetching.accept(channel);
  }

  /** As {@link OrdererDelivery#views}. */
  List<DeliveryView> views() {
    return views.get();
  }

  private Supplier<OrderingService> orderersOf(JoinedChannel channel) {
    return () -> settings.overridden(channel.committer().orderers());
  }
}
