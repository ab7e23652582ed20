// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PeerTime;

/**
 * Dates each message one year further into the future than the previous one. Once its messages are
 * five years ahead, the adversary switches to the largest possible timestamp, which no later
 * message can supersede.
 */
@InternalApi
public final class FutureTimestamps implements AdversaryBehavior {

  private static final long YEAR_NANOS = 365L * 24 * 3_600 * 1_000_000_000L;
  private static final int YEARS = 5;

  private int sent;

  @Override
  public PeerTime timestamp(AdversaryContext context, PeerTime honest) {
    sent++;
    context.countAttack();
    return sent <= YEARS
        ? new PeerTime(honest.incarnation() + sent * YEAR_NANOS, honest.sequence())
        : new PeerTime(-1, -1); // The largest unsigned values.
  }
}
