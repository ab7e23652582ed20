// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a node delivers each block at most once to each subscriber, unless the node restarts
 * or leaves the channel in between. If a block was withdrawn, a block with the same number may be
 * delivered again.
 */
final class DeliveredOnce extends Invariant {

  private final Map<String, Map<Subscriber, BitSet>> delivered = new HashMap<>();

  private record Subscriber(ChannelId channel, long subscription) {}

  DeliveredOnce(ViolationReporter reporter) {
    super("each block is delivered at most once", reporter);
  }

  @Override
  public void started(SimulatedNode node) {
    delivered.put(node.name(), new HashMap<>());
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.ChannelLeft(ChannelId channel)) {
      of(node).keySet().removeIf(subscriber -> subscriber.channel().equals(channel));
    }
  }

  @Override
  public void told(SimulatedNode node, Output output) {
    super.told(node, output);
    if (output instanceof Output.OfBlocks(long id, var channel, BlockEvent.Withdrawn(var range))) {
      // Replacement blocks will arrive with the same numbers.
      numbers(node, id, channel).clear((int) range.from(), (int) range.to());
    }
  }

  @Override
  public void delivered(SimulatedNode node, long subscription, ChannelMessage message) {
    if (message.content() instanceof Content.DataMessage(Content.Payload payload)) {
      BitSet numbers = numbers(node, subscription, message.channel());
      int number = (int) payload.number();
      if (number < 0 || numbers.get(number)) {
        report(node.name() + " delivered block " + payload.number() + " again", node.name());
      } else {
        numbers.set(number);
      }
    }
  }

  private BitSet numbers(SimulatedNode node, long subscription, ChannelId channel) {
    return of(node).computeIfAbsent(new Subscriber(channel, subscription), _ -> new BitSet());
  }

  private Map<Subscriber, BitSet> of(SimulatedNode node) {
    return delivered.computeIfAbsent(node.name(), _ -> new HashMap<>());
  }
}
