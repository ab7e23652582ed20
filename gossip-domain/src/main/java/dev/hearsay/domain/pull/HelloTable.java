// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The {@code hello} messages that this node answered recently (dissemination §6.2). A hello is the
 * first message of a pull, and entitles its sender to make a few requests.
 *
 * <p>Unlike Fabric, whose behavior that section describes, this table ties a nonce to the peer that
 * sent it, and limits both the number of hellos and the number of requests per hello. Fabric
 * answers every request that has a remembered nonce, from any peer.
 */
final class HelloTable {

  /** Whether a request is covered by a hello. */
  enum Cover {
    /** The hello permits the request. */
    COVERED,
    /** There was no matching hello, or it has expired. */
    NONE,
    /** The hello has reached its request limit. */
    USED_UP
  }

  private record Key(PkiId peer, long nonce) {}

  private record Hello(long atNanos, int requests) {}

  private final Duration memory;
  private final PullLimits limits;
  private final LinkedHashMap<Key, Hello> byAge = new LinkedHashMap<>();
  private final Map<PkiId, Integer> perPeer = new HashMap<>();

  HelloTable(Duration memory, PullLimits limits) {
    this.memory = memory;
    this.limits = limits;
  }

  /** Remembers a hello, or returns false if too many are already remembered. */
  boolean remember(PkiId peer, long nonce, Now now) {
    forgetOld(now);
    Key key = new Key(peer, nonce);
    forget(key);
    if (byAge.size() >= limits.maxHellos()
        || perPeer.getOrDefault(peer, 0) >= limits.maxHellosPerPeer()) {
      return false;
    }
    byAge.put(key, new Hello(now.elapsedNanos(), 0));
    perPeer.merge(peer, 1, Integer::sum);
    return true;
  }

  /** Counts a request against the hello that it refers to. */
  Cover use(PkiId peer, long nonce, Now now) {
    forgetOld(now);
    Key key = new Key(peer, nonce);
    Hello hello = byAge.get(key);
    if (hello == null) {
      return Cover.NONE;
    }
    if (hello.requests() >= limits.maxRequestsPerHello()) {
      return Cover.USED_UP;
    }
    byAge.put(key, new Hello(hello.atNanos(), hello.requests() + 1));
    return Cover.COVERED;
  }

  private void forgetOld(Now now) {
    Map.Entry<Key, Hello> oldest = byAge.firstEntry();
    while (oldest != null && now.hasPassed(memory, oldest.getValue().atNanos())) {
      forget(oldest.getKey());
      oldest = byAge.firstEntry();
    }
  }

  private void forget(Key key) {
    if (byAge.remove(key) != null) {
      perPeer.computeIfPresent(key.peer(), (peer, count) -> count > 1 ? count - 1 : null);
    }
  }
}
