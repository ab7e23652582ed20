// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.util.List;

/** Sends every kind of request to every peer, many times a second. */
@InternalApi
public final class RequestFlood implements AdversaryBehavior {

  private final int perSecond;
  private long nonce;

  /**
   * Creates the behavior with the given request rate.
   *
   * @param perSecond how many times per second each peer receives each request
   */
  public RequestFlood(int perSecond) {
    this.perSecond = perSecond;
  }

  @Override
  public void tick(AdversaryContext context) {
    for (PeerLink to : context.links()) {
      for (int i = 0; i < perSecond; i++) {
        requestMembers(context, to);
        context.channels().forEach(channel -> requestChannel(context, to, channel));
      }
    }
  }

  private void requestMembers(AdversaryContext context, PeerLink to) {
    nonce++;
    context.send(
        to,
        MessageTemplates.membershipRequest(
            context.aliveMessage(context.nextTime(), to), List.of(), nonce));
    context.send(to, MessageTemplates.hello(ChannelId.NONE, nonce));
    context.countAttack();
  }

  private void requestChannel(AdversaryContext context, PeerLink to, ChannelId channel) {
    context.send(to, MessageTemplates.hello(channel, nonce));
    context.send(to, MessageTemplates.stateInfoRequest(context.self().pkiId(), channel));
    List<Bytes> items = List.of(Bytes.utf8(Long.toString(nonce)));
    context.send(to, MessageTemplates.request(channel, nonce, items));
    context.countAttack();
  }
}
