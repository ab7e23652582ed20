// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.delivery.ElectedDelivery;
import dev.hearsay.application.delivery.OrdererDelivery;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.ledger.NodeChannels.JoinedChannel;
import dev.hearsay.bootstrap.settings.DeliveryClientSettings;
import dev.hearsay.bootstrap.settings.DeliveryClientSettings.Leadership;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Has a node fetch the blocks of its channels from orderers: always, while its organization has
 * elected it, or never, as the settings say.
 */
public final class NodeDelivery {
  private final DeliveryClientSettings settings;
  private final Consumer<JoinedChannel> fetching;
  private final Supplier<List<DeliveryView>> views;

  /**
   * Fetches no blocks yet.
   *
   * @param transports returns the threads of its client, if the node may lead
   * @param closer ends the delivery; close it before the ledgers and the node
   * @throws dev.hearsay.domain.port.CommException if the TLS files cannot be used
   */
  public NodeDelivery(
      DeliveryClientSettings settings,
      GossipService service,
      MessageCryptoService crypto,
      Supplier<GrpcTransports> transports,
      Closer closer) {
    this.settings = settings;
    if (settings.leadership() == Leadership.NONE) {
      fetching = channel -> {};
      views = List::of;
      return;
    }
    OrdererClient client =
        new GrpcOrdererClient(
            settings.transport(),
            transports.get(),
            crypto.self().identity(),
            request -> sign(request, crypto, service.metrics()),
            InstantSource.system(),
            DeliveryClientSettings.sizes(),
            settings.proxy().isEmpty() ? System.getenv() : Map.of("HTTPS_PROXY", settings.proxy()));
    OrdererDelivery delivery =
        closer.register(
            new OrdererDelivery(
                service, crypto, client, settings.patience(), settings.gossipsBlocks()));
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

  /** Reports failures, because a leader without peers signs nothing but its requests. */
  private static Bytes sign(Bytes request, MessageCryptoService crypto, GossipMetrics metrics) {
    try {
      return crypto.sign(request);
    } catch (SigningException failure) {
      metrics.on(new GossipEvent.SigningFailed(String.valueOf(failure.getMessage())));
      throw failure;
    }
  }

  /** The node has joined a channel, perhaps again, and may fetch its blocks from now on. */
  public void fetch(JoinedChannel channel) {
    fetching.accept(channel);
  }

  /** As {@link OrdererDelivery#views}. */
  public List<DeliveryView> views() {
    return views.get();
  }

  private Supplier<OrderingService> orderersOf(JoinedChannel channel) {
    return () -> settings.overridden(channel.ledger().orderers());
  }
}
