// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Limits how much work each key may cause, with a token bucket per key.
 *
 * <p>A bucket is full at first and refilled at a constant rate. {@link #take} may take more than is
 * left: the key is then rejected until the debt is refilled.
 *
 * <p>Owned by the node loop. Buckets that are full again are removed, and above the maximum the one
 * that was used least recently.
 *
 * @param <K> what has a bucket of its own, such as a peer
 */
@InternalApi
public final class RateLimiter<K> {

  private static final double SECOND = Duration.ofSeconds(1).toNanos();

  private final double nanosPerToken;
  private final double burstNanos;
  private final int maxKeys;

  /**
   * When each bucket is full again, in nanoseconds of elapsed time; least recently used first. The
   * time until then represents the tokens that are missing.
   */
  private final SequencedMap<K, Long> fullAt = new LinkedHashMap<>();

  private RateLimiter(double nanosPerToken, long burst, int maxKeys) {
    if (nanosPerToken <= 0 || Double.isInfinite(nanosPerToken) || burst < 1 || maxKeys < 1) {
      throw new IllegalArgumentException(
          "rate, burst and maxKeys must be positive; burst is %s, maxKeys %s"
              .formatted(burst, maxKeys));
    }
    this.nanosPerToken = nanosPerToken;
    this.burstNanos = burst * nanosPerToken;
    this.maxKeys = maxKeys;
  }

  /**
   * A limiter that refills {@code tokens} per second.
   *
   * @param burst how many tokens a full bucket holds
   * @param maxKeys how many buckets are kept
   */
  public static <K> RateLimiter<K> perSecond(long tokens, long burst, int maxKeys) {
    return new RateLimiter<>(SECOND / tokens, burst, maxKeys);
  }

  /**
   * A limiter that refills one token per {@code interval}.
   *
   * @param burst how many tokens a full bucket holds
   * @param maxKeys how many buckets are kept
   */
  public static <K> RateLimiter<K> every(Duration interval, long burst, int maxKeys) {
    return new RateLimiter<>(interval.toNanos(), burst, maxKeys);
  }

  /** Whether the bucket of {@code key} holds a token. */
  public boolean permits(K key, Now now) {
    return missingNanos(key, now) + nanosPerToken <= burstNanos;
  }

  /** Takes tokens, even if fewer are left. */
  public void take(K key, long tokens, Now now) {
    long taken = (long) (tokens * nanosPerToken);
    fullAt.putLast(key, now.elapsedNanos() + missingNanos(key, now) + taken);
    while (fullAt.size() > maxKeys || isFirstFull(now)) {
      fullAt.pollFirstEntry();
    }
  }

  /**
   * Takes a token if there is one.
   *
   * @return whether there was one
   */
  public boolean tryTake(K key, Now now) {
    boolean permitted = permits(key, now);
    if (permitted) {
      take(key, 1, now);
    }
    return permitted;
  }

  /** The number of buckets that are kept. */
  public int size() {
    return fullAt.size();
  }

  private boolean isFirstFull(Now now) {
    return !fullAt.isEmpty() && fullAt.firstEntry().getValue() - now.elapsedNanos() <= 0;
  }

  private long missingNanos(K key, Now now) {
    Long full = fullAt.get(key);
    return full == null ? 0 : Math.max(0, full - now.elapsedNanos());
  }
}
