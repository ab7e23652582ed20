// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.fetch.FetchPorts;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import java.util.function.Supplier;

/**
 * The dependencies of the state machines that fetch blocks outside of gossip.
 *
 * @param loop the scope in which the state machines run
 * @param orderers supplies clients that have not been started; called only if the node can lead
 */
public record HistoryPorts(
    LoopScope loop,
    ChannelGossip gossip,
    MessageCryptoService crypto,
    DeliveryClientSettings delivery,
    Supplier<OrdererClient> orderers,
    BatchMemory memory) {

  FetchPorts forFetching() {
    return new FetchPorts(loop, gossip, memory);
  }

  Now now() {
    return loop.now();
  }

  GossipMetrics metrics() {
    return gossip.metrics();
  }
}
