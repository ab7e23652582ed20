// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the first heartbeats that the adversary receives from other members and replays them
 * repeatedly. When replaying heartbeats to another organization, the adversary strips the secret
 * (the internal endpoint) and skips the heartbeats of members that have no external endpoint.
 */
@InternalApi
public final class ReplayedAlive implements AdversaryBehavior {

  private static final int STORED = 64;
  private static final int PER_TICK = 4;

  private final List<SignedMessage> stored = new ArrayList<>();
  private int next;

  @Override
  public void received(AdversaryContext context, PeerLink from, SignedMessage message) {
    switch (message.content()) {
      case Content.AliveMessage _ -> store(message);
      case Content.MembershipResponse(List<Envelope> alive, List<Envelope> dead) -> {
        alive.forEach(element -> context.decode(element).ifPresent(this::store));
        dead.forEach(element -> context.decode(element).ifPresent(this::store));
      }
      default -> {}
    }
  }

  private void store(SignedMessage message) {
    if (stored.size() < STORED) {
      stored.add(new SignedMessage(message.envelope().compact(), message.message()));
    }
  }

  @Override
  public void tick(AdversaryContext context) {
    for (PeerLink to : context.links()) {
      for (int i = 0; i < PER_TICK && !stored.isEmpty(); i++) {
        next = (next + 1) % stored.size();
        replay(context, to, stored.get(next));
      }
    }
  }

  private static void replay(AdversaryContext context, PeerLink to, SignedMessage old) {
    if (to.org().equals(context.self().org())) {
      context.attack(to, old.envelope());
    } else if (hasExternalEndpoint(old)) {
      context.attack(to, old.envelope().withoutSecret());
    }
  }

  private static boolean hasExternalEndpoint(SignedMessage message) {
    return message.content() instanceof Content.AliveMessage alive
        && !alive.membership().externalEndpoint().isNone();
  }
}
