// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.start;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.ledger.ChannelLedger.BlockObserver;
import dev.hearsay.bootstrap.ledger.LedgerPublisher;
import dev.hearsay.bootstrap.ledger.NodeChannels;
import dev.hearsay.bootstrap.ledger.NodeDelivery;
import dev.hearsay.bootstrap.settings.DeliveryClientSettings;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.grpc.GrpcTransports;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts the nodes of one owner, of which there is one at a time, and has them join its channels.
 * Whoever calls this has chosen the adapters. Not thread-safe.
 *
 * <p>A node ends in the reverse order of its start: it fetches no more blocks, its ledgers store
 * their last ones, and only then does it stop, since a block with a new configuration needs it.
 */
public final class NodeStartup {
  private final List<Endpoint> bootstrap;
  private final NodeChannels channels;
  private final DeliveryClientSettings delivery;
  private final Supplier<GrpcTransports> transports;

  /**
   * A node that serves and has joined its channels.
   *
   * @param publisher publishes blocks through it
   * @param deliveries returns how the blocks come that it fetches as a leader
   */
  public record Started(
      GossipService service, LedgerPublisher publisher, Supplier<List<DeliveryView>> deliveries) {}

  /**
   * Starts no node yet.
   *
   * @param bootstrap the peers to which each node connects first
   * @param delivery whether and how the nodes fetch blocks from orderers
   * @param transports returns the threads for that; not called unless a node may fetch blocks
   */
  public NodeStartup(
      List<Endpoint> bootstrap,
      NodeChannels channels,
      DeliveryClientSettings delivery,
      Supplier<GrpcTransports> transports) {
    this.bootstrap = List.copyOf(bootstrap);
    this.channels = channels;
    this.delivery = delivery;
    this.transports = transports;
  }

  /**
   * Starts a node. When this method returns, it serves and has joined its channels, and is
   * connecting to its bootstrap peers.
   *
   * @param node returns the node, which has begun to serve
   * @param crypto of the node
   * @param observer creates what gets its blocks; not called if there are no channels
   * @param closer ends the node; close it also if this method fails
   * @throws dev.hearsay.application.base.SetupException if a channel cannot be joined
   * @throws dev.hearsay.domain.port.CommException if the address or a TLS file cannot be used
   */
  public Started start(
      Supplier<GossipService> node,
      CryptoAdapter crypto,
      Function<GossipService, BlockObserver> observer,
      Closer closer) {
    GossipService service = closer.register(node.get());
    bootstrap.forEach(peer -> service.connect(new Seed.Bootstrap(peer)));
    LedgerPublisher publisher = new LedgerPublisher(service, crypto.service(), channels);
    if (channels.isEmpty()) {
      return new Started(service, publisher, List::of);
    }
    BlockObserver blocks = observer.apply(service);
    closer.register(channels::leaveToNextNode);
    NodeDelivery fetching =
        new NodeDelivery(delivery, service, crypto.service(), transports, closer);
    channels.join(service, crypto, blocks, fetching::fetch);
    return new Started(service, publisher, fetching::views);
  }
}
