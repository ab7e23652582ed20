// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends digests that advertise both real and nonexistent blocks and identities, but never sends the
 * advertised items. The adversary sends these digests unsolicited, and also in response to the
 * {@code hello} message that starts a pull. In addition, it starts pulls of its own and never
 * finishes them.
 */
@InternalApi
public final class DigestLies implements AdversaryBehavior {

  private static final int OFFERED = 100;

  private long nonce = 1;

  @Override
  public void received(AdversaryContext context, PeerLink from, SignedMessage message) {
    if (message.content() instanceof Content.GossipHello hello) {
      ChannelId channel =
          hello.type() == PullType.BLOCK ? message.message().channel() : ChannelId.NONE;
      context.send(
          from, MessageTemplates.digest(channel, hello.nonce(), offered(context, channel)));
      context.countAttack();
    }
  }

  /**
   * Returns a list of block numbers, only some of which belong to real blocks. If no channel is
   * given, returns random PKI-IDs instead.
   */
  private static List<Bytes> offered(AdversaryContext context, ChannelId channel) {
    int first = context.randomness().nextInt(OFFERED);
    List<Bytes> items = new ArrayList<>();
    for (int i = first; i < first + OFFERED; i++) {
      items.add(
          channel.isNone()
              ? MessageTemplates.randomBytes(context.randomness(), 32)
              : Bytes.utf8(String.valueOf(i)));
    }
    return items;
  }

  @Override
  public void tick(AdversaryContext context) {
    for (PeerLink to : context.links()) {
      sendUnsolicited(context, to, ChannelId.NONE);
      context.channels().forEach(channel -> sendUnsolicited(context, to, channel));
    }
  }

  private void sendUnsolicited(AdversaryContext context, PeerLink to, ChannelId channel) {
    nonce++;
    context.send(to, MessageTemplates.digest(channel, nonce, offered(context, channel)));
    context.send(to, MessageTemplates.hello(channel, nonce));
    context.send(to, MessageTemplates.update(channel, nonce, List.of()));
    context.countAttack();
  }
}
