// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A listener that handles all reports alike, by passing them on to other listeners. Every wrapper
 * extends this class, so that none can overlook a {@link Metric}.
 */
@InternalApi
public abstract class ForwardingMetrics implements GossipMetrics, Metric.Sink {
  /** Creates the listener. */
  protected ForwardingMetrics() {}

  /** Handles a report, which is a call to make on a listener. */
  protected abstract void forward(Consumer<GossipMetrics> report);

  @Override
  public void on(GossipEvent event) {
    forward(listener -> listener.on(event));
  }

  @Override
  public void memberUpdated(PkiId peer, Endpoint endpoint, Endpoint external, Bytes metadata) {
    forward(listener -> listener.memberUpdated(peer, endpoint, external, metadata));
  }

  @Override
  public void seedReached(Endpoint seed, SeedKind kind, PkiId peer) {
    forward(listener -> listener.seedReached(seed, kind, peer));
  }

  @Override
  public void seedRemoved(Endpoint seed, SeedKind kind) {
    forward(listener -> listener.seedRemoved(seed, kind));
  }

  @Override
  public void fetching(ChannelId channel, Endpoint orderer, Instant lastBlock) {
    forward(listener -> listener.fetching(channel, orderer, lastBlock));
  }

  @Override
  public void ordererFailed(ChannelId channel, Endpoint orderer, DeliveryEnd cause) {
    forward(listener -> listener.ordererFailed(channel, orderer, cause));
  }

  @Override
  public void backfilling(ChannelId channel, long remaining) {
    forward(listener -> listener.backfilling(channel, remaining));
  }

  @Override
  public final void measured(Metric metric, ChannelId channel, long value) {
    forward(listener -> metric.report(listener, channel, value));
  }
}
