// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;

/**
 * A listener that ignores all events. It is kept only so that existing applications that register
 * it continue to compile.
 *
 * @deprecated {@link ElectedDelivery} reads {@link
 *     dev.hearsay.domain.channel.ChannelView#pushedBlocks()} and needs no listener
 */
@Deprecated
public final class PushedBlocks implements GossipMetrics {
  @Override
  public void on(GossipEvent event) {}
}
