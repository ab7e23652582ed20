// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.startup;

import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.domain.id.Endpoint;
import java.util.List;

/**
 * What a node does after it has started to serve.
 *
 * @param bootstrap the peers of its organization that it connects to first
 * @param channels the channels that it joins; the caller closes them after the node
 * @param delivery whether and how it fetches blocks from orderers
 */
public record StartupPlan(
    List<Endpoint> bootstrap, ChannelManager channels, DeliveryClientSettings delivery) {
  /** Keeps an unmodifiable copy. */
  public StartupPlan {
    bootstrap = List.copyOf(bootstrap);
  }
}
