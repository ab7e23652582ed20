// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.limit.BoundedCollections;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;

/**
 * The requests that wait for a response, so that responses which nobody asked for can be rejected.
 *
 * <p>Each request permits one response, for a limited time. Requests with the same key add up, and
 * last as long as the latest. At the limit, the key that was used longest ago is forgotten.
 *
 * @param <K> what a response must have in common with its request: the peer, and maybe a nonce
 */
@InternalApi
public final class OpenRequests<K> {

  private record Open(int responses, long sentNanos) {}

  private final Duration lifetime;
  private final Map<K, Open> byKey;

  /**
   * Nothing was requested yet.
   *
   * @param lifetime after this time a response is too late
   */
  public OpenRequests(Duration lifetime, int maxKeys) {
    this.lifetime = lifetime;
    this.byKey = BoundedCollections.map(maxKeys);
  }

  /** A request is sent. */
  public void add(K key, Now now) {
    dropExpired(now);
    Open earlier = byKey.remove(key);
    byKey.put(key, new Open(earlier == null ? 1 : earlier.responses() + 1, now.elapsedNanos()));
  }

  /** Whether a response was asked for and is in time. It closes one request. */
  public boolean accept(K key, Now now) {
    Open open = byKey.get(key);
    if (open == null) {
      return false;
    }
    if (open.responses() == 1) {
      byKey.remove(key);
    } else {
      byKey.put(key, new Open(open.responses() - 1, open.sentNanos()));
    }
    return !isExpired(open, now);
  }

  /** The number of keys. Expired ones count until the next request. */
  public int size() {
    return byKey.size();
  }

  private void dropExpired(Now now) {
    Iterator<Open> oldestFirst = byKey.values().iterator();
    while (oldestFirst.hasNext() && isExpired(oldestFirst.next(), now)) {
      oldestFirst.remove();
    }
  }

  private boolean isExpired(Open open, Now now) {
    return now.hasPassed(lifetime, open.sentNanos());
  }
}
