// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import java.time.Instant;
import java.util.List;

/**
 * A listener that receives all of a node's events, for metrics, logs and live views.
 *
 * <p>It is called on the node loop, on offload threads and on the transport's threads. An
 * implementation must be thread-safe, and must never block or throw.
 */
@FunctionalInterface
public interface GossipMetrics {

  /** Processes an event. */
  void on(GossipEvent event);

  /**
   * Reports that a bootstrap or anchor peer was reached, either on the first attempt or after
   * {@link GossipEvent.SeedUnavailable}. The default implementation does nothing.
   *
   * <p>This is a method rather than a {@link GossipEvent}, because a new event type would break
   * listeners that switch exhaustively over the event types.
   *
   * @param peer the peer listening at the endpoint; this node itself if {@code seed} is the node's
   *     own endpoint
   */
  default void seedReached(Endpoint seed, SeedKind kind, PkiId peer) {}

  /**
   * Reports that the node has stopped calling a seed, because no channel configuration lists the
   * seed anymore. The default implementation does nothing.
   */
  default void seedRemoved(Endpoint seed, SeedKind kind) {}

  /**
   * Reports which orderer, if any, is delivering a channel's blocks. Called every second while the
   * node is fetching blocks, and when it stops fetching. The default implementation does nothing.
   *
   * @param orderer the orderer that is sending blocks, or {@link Endpoint#NONE} if there is none
   * @param lastBlock the time at which the last block arrived from an orderer or, if none has
   *     arrived, the time at which fetching began
   */
  default void fetching(ChannelId channel, Endpoint orderer, Instant lastBlock) {}

  /**
   * Reports that an orderer has stopped sending a channel's blocks. The default implementation does
   * nothing.
   */
  default void ordererFailed(ChannelId channel, Endpoint orderer, DeliveryEnd cause) {}

  /**
   * Reports how many old blocks a ledger still has to backfill. Called when the node joins the
   * channel and whenever the number changes, but only for ledgers that are being backfilled.
   *
   * @param remaining the number of missing blocks, unsigned; 0 if the ledger starts at block 0
   */
  default void backfilling(ChannelId channel, long remaining) {}

  /**
   * Returns whether the node can skip logging its events, because this listener either logs them or
   * has decided that they are not needed. The default is false.
   */
  default boolean replacesLog() {
    return false;
  }

  /** Returns a listener that passes each event to all of {@code listeners}, in order. */
  static GossipMetrics all(List<? extends GossipMetrics> listeners) {
    List<GossipMetrics> each = List.copyOf(listeners);
    return new GossipMetrics() {
      @Override
      public void on(GossipEvent event) {
        each.forEach(listener -> listener.on(event));
      }

      @Override
      public void seedReached(Endpoint seed, SeedKind kind, PkiId peer) {
        each.forEach(listener -> listener.seedReached(seed, kind, peer));
      }

      @Override
      public void seedRemoved(Endpoint seed, SeedKind kind) {
        each.forEach(listener -> listener.seedRemoved(seed, kind));
      }

      @Override
      public void fetching(ChannelId channel, Endpoint orderer, Instant lastBlock) {
        each.forEach(listener -> listener.fetching(channel, orderer, lastBlock));
      }

      @Override
      public void ordererFailed(ChannelId channel, Endpoint orderer, DeliveryEnd cause) {
        each.forEach(listener -> listener.ordererFailed(channel, orderer, cause));
      }

      @Override
      public void backfilling(ChannelId channel, long remaining) {
        each.forEach(listener -> listener.backfilling(channel, remaining));
      }

      @Override
      public boolean replacesLog() {
        return each.stream().anyMatch(GossipMetrics::replacesLog);
      }
    };
  }
}
