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
 * An observer of a {@link Simulation}, called synchronously as things happen. Callbacks must not
 * modify the simulation, but they can schedule actions with {@link Simulation#plan}.
 */
public interface SimulationListener {

  /** Called when a node has started, before it handles any input. */
  default void started(SimulatedNode node) {}

  /** Called when a node's process has exited. */
  default void stopped(SimulatedNode node) {}

  /** Called when a node writes a message to an open link. The link may still lose the message. */
  default void sent(SentMessage sent) {}

  /**
   * Called when the last byte of a message has left its sender, before the link can lose it. On a
   * limited uplink, this happens some time after the message was {@linkplain #sent written}.
   *
   * @param from the name of the sender
   * @param to the name of the receiver
   */
  default void transmitted(String from, String to, Envelope envelope) {}

  /**
   * Called when a message or a control signal departs for another node. A control signal has a size
   * of zero. A departing message is normally the one that was written most recently. On a limited
   * uplink, however, it may be an earlier one, because a message departs only when its last byte
   * has been sent.
   *
   * @param latency the time until the message or signal arrives, unless earlier messages on the
   *     link hold it up
   */
  default void departed(Transit transit, Duration latency) {}

  /**
   * Called when an envelope arrives at a node. The envelope includes any changes that the link made
   * to it.
   */
  default void received(SimulatedNode node, Envelope envelope) {}

  /** Called when a node emits an event. */
  default void emitted(SimulatedNode node, GossipEvent event) {}

  /** Called when a node produces an output for its application. */
  default void told(SimulatedNode node, Output output) {
    if (output instanceof Output.Delivered(long subscription, ChannelMessage message)) {
      delivered(node, subscription, message);
    }
  }

  /**
   * Called when a node delivers a message to a subscriber. This is one kind of output that {@link
   * #told} receives.
   */
  default void delivered(SimulatedNode node, long subscription, ChannelMessage message) {}

  /** Called after a node has handled an input. {@link SimulatedNode#view()} shows the outcome. */
  default void stepped(SimulatedNode node, Input input) {}
}
