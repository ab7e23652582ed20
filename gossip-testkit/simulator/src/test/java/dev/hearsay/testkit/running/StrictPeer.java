// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import java.util.List;
import java.util.TreeMap;

/**
 * The ledger of a Fabric peer without state transfer: it refuses blocks that are 20 above its
 * height, and never gets them again. It commits ten blocks each time somebody asks for one.
 */
final class StrictPeer {

  private static final int WINDOW = 20;
  private static final int COMMITTED_AT_ONCE = 10;

  private final TreeMap<Long, Bytes> waiting = new TreeMap<>();
  private long height = 1;
  private int refused;

  StrictPeer(GossipService node) {
    node.accept(MessageFilter.blocksOf(CHANNEL)).consume(this::receive);
    node.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(RemoteStateRequest.class))
        .consume(this::answer);
    var _ = node.updateLedgerHeight(height, CHANNEL);
  }

  synchronized long height() {
    return height;
  }

  synchronized int refused() {
    return refused;
  }

  private synchronized void receive(ChannelMessage message) {
    Payload payload = ((DataMessage) message.content()).payload();
    if (payload.number() - height >= WINDOW) {
      refused++;
    } else {
      waiting.put(payload.number(), payload.block());
    }
  }

  private synchronized void answer(IncomingMessage request) {
    for (int i = 0; i < COMMITTED_AT_ONCE && waiting.remove(height) != null; i++) {
      height++;
    }
    long asked = ((RemoteStateRequest) request.content()).first();
    List<Payload> blocks =
        asked < height ? List.of(new Payload(asked, Bytes.utf8("block"), List.of())) : List.of();
    var _ =
        request.respond(
            new GossipMessage(
                request.received().signed().message().nonce(),
                CHANNEL,
                Tag.CHAN_OR_ORG,
                new RemoteStateResponse(blocks)));
  }
}
