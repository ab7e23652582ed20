// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;

/** Resends the adversary's heartbeats and StateInfo messages with an earlier incarnation number. */
@InternalApi
public final class StaleTimestamps implements AdversaryBehavior {

  @Override
  public void tick(AdversaryContext context) {
    PeerTime now = context.nextTime();
    PeerTime stale = new PeerTime(now.incarnation() - 1, now.sequence());
    for (PeerLink to : context.links()) {
      context.attack(to, context.aliveMessage(stale, to));
      for (ChannelId channel : context.channels()) {
        context.attack(
            to,
            context.sign(MessageTemplates.stateInfo(context.self().pkiId(), channel, stale, 1)));
      }
    }
  }
}
