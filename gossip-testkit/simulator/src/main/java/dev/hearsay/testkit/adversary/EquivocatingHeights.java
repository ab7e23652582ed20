// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;

/**
 * Reports a different ledger height to each peer, using the same timestamp in all of these reports.
 */
@InternalApi
public final class EquivocatingHeights implements AdversaryBehavior {

  private static final int HIGHEST = 1_000_000;

  /** Creates the behavior. */
  public EquivocatingHeights() {}

  @Override
  public void tick(AdversaryContext context) {
    PeerTime time = context.nextTime();
    for (PeerLink to : context.links()) {
      for (ChannelId channel : context.channels()) {
        context.send(
            to,
            context.sign(
                MessageTemplates.stateInfo(
                    context.self().pkiId(), channel, time, height(context, to))));
      }
    }
  }

  @Override
  public long height(AdversaryContext context, PeerLink to) {
    context.countAttack();
    return 1L + context.randomness().nextInt(HIGHEST);
  }
}
