// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.Optional;

/**
 * Checks that each delivered block is byte-for-byte identical to the orderers' block with the same
 * number, unless a lying orderer signed the block.
 */
final class OnlyVerifiedIsDelivered extends Invariant {

  private final ExpectedState expected;

  OnlyVerifiedIsDelivered(ExpectedState expected, ViolationReporter reporter) {
    super("only verified blocks are delivered", reporter);
    this.expected = expected;
  }

  @Override
  public void delivered(SimulatedNode node, long subscription, ChannelMessage message) {
    if (message.content() instanceof Content.DataMessage(Content.Payload payload)) {
      ExpectedChannel channel = expected.of(message.channel());
      Optional<Bytes> block = channel.block(payload.number());
      if (block.filter(payload.block()::equals).isEmpty() && !channel.isForged(payload.block())) {
        report(node.name() + " delivered a wrong block " + payload.number(), node.name());
      }
    }
  }
}
