// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.memory.Transit;
import java.time.Duration;

/**
 * Observes a {@link Simulation}, at the moment at which something happens. Must not change anything
 * within a call; actions can be scheduled with {@link Simulation#plan}.
 */
public interface SimulationListener {

  /** A node was started; it has not taken any input yet. */
  default void started(SimulatedNode node) {}

  /** The process of a node has ended. */
  default void stopped(SimulatedNode node) {}

  /** A node wrote a message to an open link, which may still lose it. */
  default void sent(SentMessage sent) {}

  /**
   * Something is on its way to another node since now: the message that was sent last, or a signal
   * of the link, which has no bytes. On a limited uplink, a message departs when its last byte has
   * been sent, so other messages may have been written in the meantime.
   *
   * @param latency after which it arrives, unless earlier messages of the link are later
   */
  default void departed(Transit transit, Duration latency) {}

  /** An envelope arrived at a node, with all changes that links made to it. */
  default void received(SimulatedNode node, Envelope envelope) {}

  /** A node emitted an event. */
  default void emitted(SimulatedNode node, GossipEvent event) {}

  /** A node told its embedder something. */
  default void told(SimulatedNode node, Output output) {
    if (output instanceof Output.Delivered(long subscription, ChannelMessage message)) {
      delivered(node, subscription, message);
    }
  }

  /** A node delivered a message to a subscriber: one kind of what {@link #told} gets. */
  default void delivered(SimulatedNode node, long subscription, ChannelMessage message) {}

  /** A node has handled an input; {@link SimulatedNode#view()} shows the outcome. */
  default void stepped(SimulatedNode node, Input input) {}
}
