// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.loop.SystemScheduler;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches blocks from orderers and adds them to a node's ledgers. Fetching for a channel begins
 * with {@link #start} and ends with {@link #stop}. Each channel has its own virtual thread, so
 * channels do not delay each other.
 *
 * <p>A block is stored if its signatures are valid and it extends the ledger's hash chain. Any
 * configuration in the block takes effect before the next block is verified.
 *
 * <p>Thread-safe. Close this object before closing the ledgers and the node.
 */
public final class OrdererDelivery implements AutoCloseable {

  private final GossipService service;
  private final MessageCryptoService crypto;
  private final OrdererClient client;
  private final DeliverySettings settings;
  private final boolean gossipsBlocks;
  private final SystemScheduler scheduler = new SystemScheduler();
  private final AtomicInteger starts = new AtomicInteger();
  private final Map<ChannelId, ChannelDelivery> channels = new ConcurrentHashMap<>();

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
    this.crypto = crypto;
    this.client = client;
    this.settings = settings;
    this.gossipsBlocks = gossipsBlocks;
    client.start(new Distributor());
  }

  /**
   * Fetches a channel's blocks as a static leader, which keeps trying no matter how long the
   * orderers are unreachable.
   *
   * @param orderers supplies the orderers in the channel's newest configuration; called frequently
   * @throws IllegalStateException if this channel's blocks are already being fetched
   */
  public void start(LedgerFollower ledger, Supplier<OrderingService> orderers) {
    start(ledger, orderers, null);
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
    start(ledger, orderers, gaveUp);
  }

  private void start(
      LedgerFollower ledger, Supplier<OrderingService> orderers, @Nullable Runnable gaveUp) {
    BlockHandler handler = new BlockHandler(service, crypto, ledger, gossipsBlocks);
    ChannelDelivery started =
        new ChannelDelivery(starts.incrementAndGet(), handler, orderers, gaveUp);
    if (channels.putIfAbsent(ledger.channel(), started) != null) {
      throw new IllegalStateException(
          "the blocks of channel '" + ledger.channel() + "' are already being fetched");
    }
    Runnable remove = () -> channels.remove(ledger.channel(), started);
    started.start(settings, client, scheduler, remove);
  }

  /**
   * Stops fetching a channel's blocks, if they are being fetched. After this method returns, this
   * object adds no more blocks to the channel's ledger.
   */
  public void stop(ChannelId channel) {
    Optional.ofNullable(channels.get(channel)).ifPresent(ChannelDelivery::stop);
  }

  /** Returns whether the node also publishes the blocks to its organization. */
  boolean gossipsBlocks() {
    return gossipsBlocks;
  }

  /**
   * Returns the delivery status of each channel whose blocks are being fetched, sorted by channel.
   */
  public List<DeliveryView> views() {
    return channels.values().stream()
        .map(ChannelDelivery::view)
        .sorted(Comparator.comparing(DeliveryView::channel))
        .toList();
  }

  /** Stops fetching for all channels and closes the client. */
  @Override
  public void close() {
    channels.values().forEach(ChannelDelivery::stop);
    client.close();
    scheduler.close();
  }

  /** Routes each event to the channel that requested the delivery. */
  private final class Distributor implements OrdererListener {
    @Override
    public void received(long delivery, Bytes block) {
      requesterOf(delivery).ifPresent(channel -> channel.received(delivery, block));
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      requesterOf(delivery).ifPresent(channel -> channel.ended(delivery, cause, detail));
    }

    private Optional<ChannelDelivery> requesterOf(long delivery) {
      return channels.values().stream().filter(channel -> channel.hasRequested(delivery)).findAny();
    }
  }
}
