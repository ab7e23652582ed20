// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Applications that select state transfer messages with a predicate, as Fabric's code does. */
@Timeout(300)
class OwnStateTransferTest {

  private static final int BLOCKS = 3;

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final RunningNode alice = nodes.start("alice");
  private final RunningNode bob = nodes.start("bob");

  private static MessageFilter<IncomingMessage> where(Class<? extends Content> type) {
    return MessageFilter.<IncomingMessage>everything()
        .where(message -> type.isInstance(message.content()));
  }

  private void assertBobCatchesUp() throws InterruptedException {
    Subscription<ChannelMessage> blocks = bob.accept(MessageFilter.blocksOf(CHANNEL));
    nodes.joinChannel();
    done(alice.updateLedgerHeight(BLOCKS + 1, CHANNEL));

    Set<Content> received = new HashSet<>();
    while (received.size() < BLOCKS) {
      received.add(blocks.poll(TIMEOUT).orElseThrow().content());
    }
    assertThat(received).contains(nodes.block(BLOCKS).content());
  }

  @Test
  void subscriptionsToOtherMessagesDoNotStopStateTransfer() throws InterruptedException {
    alice.serveBlocks(CHANNEL, number -> Optional.of(nodes.serializedBlock(number)));
    for (RunningNode node : List.of(alice, bob)) {
      node.acceptPassThrough(where(Content.PrivateDataMessage.class)).consume(message -> {});
    }

    assertBobCatchesUp();
  }

  @Test
  void applicationServesTheBlocksThatItsNodeLacks() throws InterruptedException {
    alice.acceptPassThrough(where(Content.RemoteStateRequest.class)).consume(this::serve);

    assertBobCatchesUp();
  }

  private void serve(IncomingMessage request) {
    var range = (Content.RemoteStateRequest) request.content();
    List<Content.Payload> blocks =
        LongStream.rangeClosed(range.first(), Math.min(range.last(), BLOCKS))
            .mapToObj(
                number -> new Content.Payload(number, nodes.serializedBlock(number), List.of()))
            .toList();
    long nonce = request.received().signed().message().nonce();
    done(
        request.respond(
            new GossipMessage(
                nonce, CHANNEL, Tag.CHAN_OR_ORG, new Content.RemoteStateResponse(blocks))));
  }
}
