// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.LedgerPublisher;
import dev.hearsay.application.participation.ChannelHost;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.delivery.DeliveryView;
import java.util.List;

/**
 * A running gossip node that also commits blocks and fetches them from orderers. {@link
 * NodeStartup} creates it.
 */
public final class FullNode implements AutoCloseable {
  private final Closer closer = new Closer();
  private final GossipService service;
  private final NodeChannels channels;
  private final LedgerPublisher publisher;

  FullNode(GossipService service, NodeStartup startup) {
    this.service = closer.register(service);
    this.channels = closer.register(new NodeChannels(service, startup));
    this.publisher = new LedgerPublisher(service, startup.commit(), startup.plan().channels());
  }

  /** Completes the startup after {@link NodeStartup#serve}. Call this method only once. */
  @InternalApi
  public void joinChannels() {
    channels.joinPlanned();
  }

  /** Returns the interface for joining and leaving channels while this node runs. */
  @InternalApi
  public ChannelHost channels() {
    return channels;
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
    return channels.deliveries();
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
