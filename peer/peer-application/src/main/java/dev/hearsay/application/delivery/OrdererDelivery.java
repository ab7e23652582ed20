// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.ledger.ServiceGossip;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Fetches blocks from orderers and adds them to a node's ledgers. Fetching for a channel begins
 * with {@link #start} and ends with {@link #stop}. Each ledger has its own event loop, so channels
 * do not delay each other.
 *
 * <p>This class is for applications that assemble a node by hand. A node that {@code NodeStartup}
 * starts runs {@code ChannelDelivery} directly.
 *
 * <p>A block is stored if its signatures are valid and it extends the ledger's hash chain. Any
 * configuration in the block takes effect before the next block is verified.
 *
 * <p>Thread-safe. Close this object before closing the ledgers and the node.
 */
public final class OrdererDelivery implements AutoCloseable {

  private final GossipService service;
  private final SharedOrdererClient client;
  private final ChannelDelivery.Source source;
  private final Map<ChannelId, Running> channels = new ConcurrentHashMap<>();

  private record Running(LedgerFollower ledger, ChannelDelivery delivery) {}

  /**
   * Creates an instance that does not fetch any blocks yet.
   *
   * @param crypto the service that verifies the blocks
   * @param client a client that has not been started; closed with this object
   * @param gossipsBlocks whether the node also publishes the blocks to its organization, as with
   *     Fabric's {@code blockGossipEnabled}
   */
  public OrdererDelivery(
      GossipService service,
      MessageCryptoService crypto,
      OrdererClient client,
      DeliverySettings settings,
      boolean gossipsBlocks) {
    this.service = service;
    this.client = new SharedOrdererClient(client);
    this.source = new ChannelDelivery.Source(crypto, this.client::newView, settings, gossipsBlocks);
  }

  /**
   * Fetches a channel's blocks as a static leader, which keeps trying no matter how long the
   * orderers are unreachable.
   *
   * @param orderers supplies the orderers in the channel's newest configuration; called frequently
   * @throws IllegalStateException if this channel's blocks are already being fetched
   */
  public void start(LedgerFollower ledger, Supplier<OrderingService> orderers) {
    start(ledger, orderers, /* isStatic= */ true, Set.of(), () -> {});
  }

  /**
   * Fetches a channel's blocks as a dynamic leader. The leader gives up if it cannot reach any
   * orderer for the time specified in the settings. If other peers have more blocks than the
   * leader, it gives up after 30 seconds.
   *
   * @param orderers supplies the orderers in the channel's newest configuration; called frequently
   * @param gaveUp called once if fetching stops without a call to {@link #stop}; it may call
   *     methods of this object
   * @throws IllegalStateException if this channel's blocks are already being fetched
   */
  public void startUntilGivenUp(
      LedgerFollower ledger, Supplier<OrderingService> orderers, Runnable gaveUp) {
    start(ledger, orderers, /* isStatic= */ false, Set.of(), gaveUp);
  }

  void start(
      LedgerFollower ledger,
      Supplier<OrderingService> orderers,
      boolean isStatic,
      Set<PkiId> failed,
      Runnable gaveUp) {
    ChannelId channel = ledger.channel();
    ledger.call(follower -> {
      ChannelDelivery delivery =
          new ChannelDelivery(source, follower, new ServiceGossip(service, channel), orderers);
      if (channels.putIfAbsent(channel, new Running(ledger, delivery)) != null) {
        delivery.stop();
        throw new IllegalStateException(
            "the blocks of channel '" + channel + "' are already being fetched");
      }
      delivery.start(
          isStatic,
          failed,
          () -> {
            channels.remove(channel, new Running(ledger, delivery));
            gaveUp.run();
          });
    });
  }

  /**
   * Stops fetching a channel's blocks, if they are being fetched. After this method returns, this
   * object adds no more blocks to the channel's ledger.
   */
  public void stop(ChannelId channel) {
    Running running = channels.remove(channel);
    if (running != null) {
      running.ledger().call(follower -> running.delivery().stop());
    }
  }

  ChannelDelivery.Source source() {
    return source;
  }

  /**
   * Returns the delivery status of each channel whose blocks are being fetched, sorted by channel.
   */
  public List<DeliveryView> views() {
    return channels.values().stream()
        .map(running -> running.delivery().view())
        .sorted(Comparator.comparing(DeliveryView::channel))
        .toList();
  }

  /** Stops fetching for all channels and closes the client. */
  @Override
  public void close() {
    try (client;
        Closer deliveries = new Closer()) {
      channels.keySet().forEach(channel -> deliveries.register(() -> stop(channel)));
    }
  }
}
