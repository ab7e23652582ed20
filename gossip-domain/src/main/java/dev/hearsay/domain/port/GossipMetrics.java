// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import java.time.Instant;
import java.util.List;

/**
 * A listener that receives all of a node's events, for metrics, logs and live views.
 *
 * <p>A node calls each listener on a thread of its own, with the events in order. The listener may
 * block, throw, or call the node, whose queries are never older than the event. An event can
 * therefore arrive after the stage of the command that caused it has completed. An implementation
 * must be thread-safe, because nodes and adapters can share it.
 *
 * <p>If a listener is 16,384 events behind, the node logs a warning and keeps only membership
 * events for it. At twice that backlog, the node discards them too, and sends the listener a {@link
 * GossipEvent.SubscriberFailed} in their place. Only an {@link OutOfMemoryError} in a listener
 * stops the node.
 *
 * <p>Not promised: that a slow listener receives every event, or any order between the calls of
 * different listeners.
 *
 * <p><b>A wrapper must forward the default methods.</b> Otherwise, the wrapped listener silently
 * misses their reports. To add a listener, use {@link #all} instead of a wrapper.
 *
 * <p>A wrapper also hides a listener's other interfaces. A {@code CommitListener} is then not
 * notified, a plugin's {@link AutoCloseable} listener is not closed, and {@code
 * gossip_leader_election_standing_in}, {@code gossip_orderer_watching}, {@code
 * gossip_private_data_crypto_failure_timestamp_seconds} and {@code
 * gossip_state_unreadable_blocks_total} stay at 0.
 */
@FunctionalInterface
public interface GossipMetrics {

  /** Processes an event. */
  void on(GossipEvent event);

  /**
   * Reports the addresses and metadata of a live member: after {@link GossipEvent.MemberAlive}, and
   * whenever they change. The default implementation does nothing.
   *
   * @param endpoint the address that this node dials
   * @param external the address for other organizations; may be {@link Endpoint#NONE}
   */
  default void memberUpdated(PkiId peer, Endpoint endpoint, Endpoint external, Bytes metadata) {}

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
   * @param remaining the unsigned number of missing blocks or, once all are fetched, of unverified
   *     blocks, so it rises again when fetching ends; 0 if the ledger starts at block 0
   */
  default void backfilling(ChannelId channel, long remaining) {}

  /**
   * Returns whether the node can skip logging its events, because this listener either logs them or
   * has decided that they are not needed. The default is false.
   */
  default boolean replacesLog() {
    return false;
  }

  /**
   * Returns a listener that passes each event to all of {@code listeners}, in order. A node that is
   * given the result calls them independently of each other.
   */
  static GossipMetrics all(List<? extends GossipMetrics> listeners) {
    return new ListenerGroup(listeners);
  }
}
