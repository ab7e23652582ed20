// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.startup;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import java.util.List;

/**
 * The plan that a node follows once it is accepting connections.
 *
 * @param bootstrap the peers in the local organization to connect to first
 * @param channels the channels to join; the caller closes them after closing the node
 * @param delivery the settings for whether and how to fetch blocks from orderers
 */
public record StartupPlan(
    List<Endpoint> bootstrap, ChannelManager channels, DeliveryClientSettings delivery) {
  /** Makes an unmodifiable copy of the bootstrap peers. */
  public StartupPlan {
    bootstrap = List.copyOf(bootstrap);
  }

  /** Returns whether the node has a source of blocks for a channel that it cannot join yet. */
  @InternalApi
  public boolean canFetchFromOutside() {
    return !bootstrap.isEmpty() || delivery.leadership() != Leadership.NONE;
  }
}
