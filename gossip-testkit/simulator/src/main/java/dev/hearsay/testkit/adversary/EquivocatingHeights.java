// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.GossipMessage;

/**
 * Reports a different ledger height to each peer, using the same timestamp in all of these reports.
 */
@InternalApi
public final class EquivocatingHeights implements AdversaryBehavior {

  private static final int HIGHEST = 1_000_000;

  @Override
  public void tick(AdversaryContext context) {
    PeerTime time = context.nextTime();
    for (PeerLink to : context.links()) {
      for (ChannelId channel : context.channels()) {
        GossipMessage state =
            MessageTemplates.stateInfo(context.self().pkiId(), channel, time, height(context, to));
        context.send(to, context.sign(state));
      }
    }
  }

  @Override
  public long height(AdversaryContext context, PeerLink to) {
    context.countAttack();
    return 1L + context.randomness().nextInt(HIGHEST);
  }
}
