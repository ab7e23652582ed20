// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.event.GossipEvent;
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
 */
@FunctionalInterface
public interface GossipMetrics {

  /** Processes an event. */
  void on(GossipEvent event);

  /**
   * Returns a listener that passes each event to all of {@code listeners}, in order. A node that is
   * given the result calls them independently of each other.
   */
  static GossipMetrics all(List<? extends GossipMetrics> listeners) {
    return new ListenerGroup(listeners);
  }
}
