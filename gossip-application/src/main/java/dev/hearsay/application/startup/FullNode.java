// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.application.commit.LedgerPublisher;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.delivery.DeliveryView;
import java.util.List;
import java.util.function.Supplier;

/**
 * A running gossip node that also commits blocks and fetches them from orderers. {@link
 * NodeStartup} creates it.
 */
public final class FullNode implements AutoCloseable {
  private final Closer closer = new Closer();
  private final GossipService service;
  private final NodeStartup startup;
  private final LedgerPublisher publisher;
  private volatile Supplier<List<DeliveryView>> deliveries = List::of;

  FullNode(GossipService service, NodeStartup startup) {
    this.service = closer.register(service);
    this.startup = startup;
    this.publisher = new LedgerPublisher(service, startup.commit(), startup.plan().channels());
  }

  /** Completes the startup after {@link NodeStartup#serve}. Call this method only once. */
  @InternalApi
  public void joinChannels() {
    ChannelManager channels = startup.plan().channels();
    if (channels.isEmpty()) {
      return;
    }
    List<CommitListener> listeners = startup.listeners().apply(service, closer);
    closer.register(channels::detach);
    LeaderDelivery delivery =
        new LeaderDelivery(
            startup.plan().delivery(),
            service,
            startup.commit().crypto(),
            () -> startup.orderers().apply(service),
            closer);
    deliveries = delivery::views;
    channels.join(service, startup.commit(), listeners, delivery::fetch);
  }

  /** Returns the gossip node. */
  public GossipService service() {
    return service;
  }

  /**
   * Returns the publisher for blocks that come from sources other than peers and orderers. The
   * publisher verifies, publishes and commits those blocks.
   */
  public LedgerPublisher publisher() {
    return publisher;
  }

  /**
   * Returns the delivery status of each channel whose blocks this node fetches as a leader.
   * Thread-safe.
   */
  public List<DeliveryView> deliveries() {
    return deliveries.get();
  }

  /**
   * Stops the node in the reverse order of its startup. First the node stops fetching blocks, and
   * then the ledgers store their last blocks. Gossip stops last, because a configuration block
   * cannot be committed unless gossip is running.
   */
  @Override
  public void close() {
    closer.close();
  }
}
