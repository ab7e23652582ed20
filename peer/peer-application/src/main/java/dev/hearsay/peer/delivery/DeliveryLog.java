// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.port.GossipMetrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators which orderer is sending a channel's blocks, and what to do if none is. */
final class DeliveryLog {

  private static final Logger LOG = LoggerFactory.getLogger(DeliveryLog.class);

  private final ChannelId channel;
  private final GossipMetrics metrics;
  private Endpoint sender = Endpoint.NONE;
  private long blocks;
  private boolean hasOrderers = true;

  DeliveryLog(ChannelId channel, GossipMetrics metrics) {
    this.channel = channel;
    this.metrics = metrics;
  }

  /**
   * Records the current orderer in the metrics. The orderer is logged only if it has changed and a
   * new block has arrived.
   */
  void report(DeliveryView view) {
    Endpoint connected = view.isConnected() ? view.orderer() : Endpoint.NONE;
    metrics.on(new GossipEvent.Fetching(channel, connected, view.lastBlock()));
    if (view.isConnected() && view.blocks() > blocks && !view.orderer().equals(sender)) {
      LOG.info("channel '{}': orderer {} is sending blocks", channel, view.orderer());
      sender = view.orderer();
    }
    blocks = view.blocks();
  }

  /** Warns once if the configuration lists no orderers. */
  void read(OrderingService orderers) {
    boolean hasSome = !orderers.orderers().isEmpty();
    if (hasOrderers && !hasSome) {
      LOG.warn("channel '{}' has no orderer in its configuration: no blocks are fetched", channel);
    }
    hasOrderers = hasSome;
  }

  /** Reports a failure. Repeated failures are logged at debug level only. */
  void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew) {
    metrics.on(new GossipEvent.OrdererFailed(channel, orderer.endpoint(), cause));
    sender = sender.equals(orderer.endpoint()) ? Endpoint.NONE : sender;
    if (isNew) {
      LOG.warn(
          "channel '{}': orderer {} is not sending blocks: {}",
          channel,
          orderer.endpoint(),
          detail);
    } else {
      LOG.debug(
          "channel '{}': orderer {} is still failing: {}", channel, orderer.endpoint(), detail);
    }
  }
}
