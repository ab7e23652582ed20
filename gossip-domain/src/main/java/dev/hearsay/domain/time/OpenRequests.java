// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.limit.BoundedCollections;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;

/**
 * The requests that are waiting for a response. They are tracked so that unsolicited responses can
 * be rejected.
 *
 * <p>One response is accepted for each request, and only for a limited time. If several requests
 * have the same key, one response is accepted for each of them, and they all expire when the most
 * recent one does. When the maximum number of keys is reached, the key that has gone the longest
 * without a new request is evicted.
 *
 * @param <K> the key that matches a response to its request: the peer, and possibly a nonce
 */
@InternalApi
public final class OpenRequests<K> {

  private record Open(int responses, long sentNanos) {}

  private final Duration lifetime;
  private final Map<K, Open> byKey;

  /**
   * Creates an instance with no outstanding requests.
   *
   * @param lifetime how long after a request its response is still accepted
   */
  public OpenRequests(Duration lifetime, int maxKeys) {
    this.lifetime = lifetime;
    this.byKey = BoundedCollections.map(maxKeys);
  }

  /** Records that a request was sent. */
  public void add(K key, Now now) {
    dropExpired(now);
    Open earlier = byKey.remove(key);
    byKey.put(key, new Open(earlier == null ? 1 : earlier.responses() + 1, now.elapsedNanos()));
  }

  /**
   * Consumes one outstanding request for the key, and returns whether the response was both
   * requested and on time.
   */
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

  /** Returns the number of keys. Expired keys are included until the next request is added. */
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
