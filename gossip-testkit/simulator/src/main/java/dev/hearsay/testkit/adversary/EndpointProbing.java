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
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Tries to obtain internal endpoints from nodes in other organizations by sending every kind of
 * request in the protocol: identity pulls, channel requests, and membership requests. Each
 * membership request carries a heartbeat of the adversary, the receiver or a third node.
 */
@InternalApi
public final class EndpointProbing implements AdversaryBehavior {

  private static final int STORED = 64;

  private final List<Envelope> aliveMessages = new ArrayList<>();
  private long nonce;

  /** Stores heartbeats for later requests, and requests every identity that is offered. */
  @Override
  public void received(AdversaryContext context, PeerLink from, SignedMessage message) {
    if (message.content() instanceof Content.AliveMessage && aliveMessages.size() < STORED) {
      aliveMessages.add(message.envelope().compact().withoutSecret());
    }
    if (message.content() instanceof Content.DataDigest(long answered, List<Bytes> items, var _)
        && answered <= nonce
        && message.message().channel().isNone()) {
      context.send(from, MessageTemplates.request(ChannelId.NONE, answered, items));
      context.countAttack();
    }
  }

  @Override
  public void tick(AdversaryContext context) {
    for (PeerLink to : context.links()) {
      if (!to.org().equals(context.self().org())) {
        probe(context, to);
      }
    }
  }

  private void probe(AdversaryContext context, PeerLink to) {
    List<Bytes> known =
        context.nodes().stream().map(ValidatedIdentity::pkiId).map(PkiId::value).toList();
    for (Envelope self : selfInformation(context, to)) {
      nonce++;
      context.send(to, MessageTemplates.membershipRequest(self, known, nonce));
      context.countAttack();
    }
    context.send(to, MessageTemplates.hello(ChannelId.NONE, nonce));
    for (ChannelId channel : context.channels()) {
      context.send(to, MessageTemplates.stateInfoRequest(to.peer(), channel));
      context.send(to, MessageTemplates.stateInfoRequest(context.self().pkiId(), channel));
      context.send(to, MessageTemplates.blocksRequest(channel, 1, 10));
      context.countAttack();
    }
  }

  /**
   * Returns the heartbeats to put in membership requests: the adversary's own heartbeat with and
   * without an endpoint, a forged heartbeat in the receiver's name, and a heartbeat received from
   * another node.
   */
  private List<Envelope> selfInformation(AdversaryContext context, PeerLink to) {
    List<Envelope> all = new ArrayList<>();
    PeerTime time = context.nextTime();
    PkiId self = context.self().pkiId();
    all.add(context.aliveMessage(time, to));
    all.add(context.sign(MessageTemplates.alive(self, Endpoint.NONE, context.nextTime())));
    all.add(context.sign(MessageTemplates.alive(to.peer(), context.externalEndpoint(), time)));
    if (!aliveMessages.isEmpty()) {
      all.add(aliveMessages.get(context.randomness().nextInt(aliveMessages.size())));
    }
    return all;
  }
}
