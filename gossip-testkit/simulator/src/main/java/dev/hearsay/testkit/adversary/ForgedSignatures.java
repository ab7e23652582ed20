// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;

/**
 * Impersonates other nodes and the orderers by sending heartbeats, StateInfo messages, identities
 * and blocks that are either unsigned or signed with the adversary's own key. The messages are
 * dated a year ahead, so they would replace the genuine ones if accepted. Forged blocks arrive
 * before the genuine blocks with the same numbers.
 */
@InternalApi
public final class ForgedSignatures implements AdversaryBehavior {

  private static final Endpoint FORGED_ENDPOINT = Endpoint.of("forged.example", 7051);
  private static final long YEAR_NANOS = 365L * 24 * 3_600 * 1_000_000_000L;

  /**
   * Returns a heartbeat that impersonates another node. If accepted, it would replace that node's
   * genuine heartbeats.
   */
  public static GossipMessage heartbeat(PkiId author, PeerTime now) {
    return MessageTemplates.alive(author, FORGED_ENDPOINT, later(now));
  }

  private static PeerTime later(PeerTime now) {
    return new PeerTime(now.incarnation() + YEAR_NANOS, now.sequence());
  }

  @Override
  public void tick(AdversaryContext context) {
    List<ValidatedIdentity> nodes = context.nodes();
    ValidatedIdentity author = nodes.get(context.randomness().nextInt(nodes.size()));
    PeerTime now = context.nextTime();
    PeerTime later = later(now);
    GossipMessage alive = heartbeat(author.pkiId(), now);
    for (PeerLink to : context.links()) {
      context.attack(to, context.sign(alive));
      context.attack(to, context.unsigned(alive));
      for (ChannelId channel : context.channels()) {
        GossipMessage state =
            MessageTemplates.stateInfo(author.pkiId(), channel, later, Long.MAX_VALUE);
        context.attack(to, context.sign(state));
        GossipMessage block = MessageTemplates.block(channel, now.sequence(), Bytes.utf8("forged"));
        context.attack(to, context.unsigned(block));
      }
    }
  }

  /**
   * Offers a random identity to any node that pulls identities, then sends the adversary's own
   * identity under the wrong PKI-ID.
   */
  @Override
  public void received(AdversaryContext context, PeerLink from, SignedMessage message) {
    switch (message.content()) {
      case Content.GossipHello hello when hello.type() == PullType.IDENTITY -> {
        List<Bytes> random = List.of(MessageTemplates.randomBytes(context.randomness(), 32));
        context.attack(
            from, context.unsigned(MessageTemplates.digest(ChannelId.NONE, hello.nonce(), random)));
      }
      case Content.DataRequest request when request.type() == PullType.IDENTITY -> {
        GossipMessage identity = MessageTemplates.identity(from.peer(), context.self());
        context.attack(
            from,
            context.unsigned(
                MessageTemplates.update(
                    ChannelId.NONE, request.nonce(), List.of(context.sign(identity)))));
      }
      default -> {}
    }
  }
}
