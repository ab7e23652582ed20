// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Map;

/**
 * The peers that can provide an identity that this node lacks. A peer qualifies if it recently
 * forwarded a message whose author has that identity. Pull rounds give preference to these peers.
 *
 * <p>A peer stays in this set for only two pull intervals, so that a peer that turns out not to
 * have the identity is not preferred for long.
 */
final class IdentityProviders {

  private static final int MAX_PROVIDERS = 64;

  private final Duration retention;

  /** The last time each peer forwarded a message from an unknown author, oldest first. */
  private final Map<PkiId, Long> sentNanos = BoundedCollections.map(MAX_PROVIDERS);

  IdentityProviders(Duration pullInterval) {
    this.retention = pullInterval.multipliedBy(2);
  }

  /** Adds a peer, evicting the oldest one if the limit has been reached. */
  void add(PkiId peer, Now now) {
    sentNanos.remove(peer);
    sentNanos.put(peer, now.elapsedNanos());
  }

  void remove(PkiId peer) {
    sentNanos.remove(peer);
  }

  boolean has(PkiId peer) {
    return sentNanos.containsKey(peer);
  }

  boolean isEmpty() {
    return sentNanos.isEmpty();
  }

  void removeOld(Now now) {
    sentNanos.values().removeIf(since -> now.hasPassed(retention, since));
  }
}
