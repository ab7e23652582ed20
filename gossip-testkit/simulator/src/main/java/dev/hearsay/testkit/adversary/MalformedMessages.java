// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import java.util.Collections;
import java.util.List;

/**
 * Sends messages that no correct node would send. These include empty messages, PKI-IDs of the
 * wrong length, oversized metadata, oversized lists, and oversized messages. The adversary also
 * sends block 0, private data requests, outdated leadership claims, heartbeats that claim other
 * nodes' endpoints, and StateInfo messages that are for unknown channels or impersonate the
 * receiver.
 */
@InternalApi
public final class MalformedMessages implements AdversaryBehavior {

  private static final int TOO_MANY_ITEMS = 10_001;
  private static final int TOO_MUCH_METADATA = 5 << 10;
  private static final int LARGEST_MESSAGE = 4 << 20;

  private final List<ChannelId> channels;
  private final List<Endpoint> endpoints;
  private final Envelope oversized;

  /**
   * Creates the behavior for a specific network.
   *
   * @param channels the names of all channels
   * @param endpoints other nodes' endpoints for the adversary to claim; may be empty
   * @param largest the maximum message size that nodes accept, in bytes; if it exceeds 4 MiB, no
   *     oversized message is sent
   */
  public MalformedMessages(List<ChannelId> channels, List<Endpoint> endpoints, int largest) {
    this.channels = List.copyOf(channels);
    this.endpoints = List.copyOf(endpoints);
    int length = largest > LARGEST_MESSAGE ? 0 : largest + 1;
    this.oversized = Envelope.unsigned(Bytes.wrap(new byte[length]));
  }

  @Override
  public void tick(AdversaryContext context) {
    List<PeerLink> links = context.links();
    for (PeerLink to : links) {
      context.attack(to, Envelope.unsigned(Bytes.EMPTY));
      sendAlive(context, to);
      sendToChannels(context, to);
    }
    if (!links.isEmpty()) {
      sendOversized(context, links.get(context.randomness().nextInt(links.size())));
    }
  }

  private static void sendAlive(AdversaryContext context, PeerLink to) {
    Endpoint endpoint = context.externalEndpoint();
    PkiId tooShort = new PkiId(MessageTemplates.randomBytes(context.randomness(), 5));
    context.attack(
        to, context.sign(MessageTemplates.alive(tooShort, endpoint, context.nextTime())));
    Bytes metadata = MessageTemplates.randomBytes(context.randomness(), TOO_MUCH_METADATA);
    Content.Member member = new Content.Member(endpoint, metadata, context.self().pkiId());
    context.attack(to, context.sign(MessageTemplates.alive(member, context.nextTime())));
  }

  private void sendToChannels(AdversaryContext context, PeerLink to) {
    ChannelId unknown = ChannelId.of("unknown" + context.randomness().nextInt(1_000));
    context.attack(to, stateInfo(context, context.self().pkiId(), unknown));
    context.attack(to, stateInfo(context, to.peer(), unknown));
    for (ChannelId channel : channels) {
      context.attack(
          to, context.unsigned(MessageTemplates.block(channel, 0, Bytes.utf8("genesis"))));
      context.attack(to, context.unsigned(MessageTemplates.privateDataRequest(channel)));
      PeerTime earlier = context.nextTime();
      context.attack(to, leadership(context, channel, context.nextTime()));
      context.attack(to, leadership(context, channel, earlier));
    }
  }

  private static Envelope stateInfo(AdversaryContext context, PkiId author, ChannelId channel) {
    return context.sign(MessageTemplates.stateInfo(author, channel, context.nextTime(), 1));
  }

  private static Envelope leadership(AdversaryContext context, ChannelId channel, PeerTime time) {
    return context.sign(MessageTemplates.leadership(context.self().pkiId(), channel, time));
  }

  private void sendOversized(AdversaryContext context, PeerLink to) {
    List<Bytes> items = Collections.nCopies(TOO_MANY_ITEMS, Bytes.utf8("1"));
    for (ChannelId channel : context.channels()) {
      long nonce = context.randomness().nextLong();
      context.send(to, MessageTemplates.hello(channel, nonce));
      context.attack(to, context.unsigned(MessageTemplates.request(channel, nonce, items)));
    }
    if (!endpoints.isEmpty()) {
      Endpoint foreign = endpoints.get(context.randomness().nextInt(endpoints.size()));
      context.attack(
          to,
          context.sign(
              MessageTemplates.alive(context.self().pkiId(), foreign, context.nextTime())));
    }
    context.attack(to, oversized);
  }
}
