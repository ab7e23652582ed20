// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * A rate limiter that uses one token bucket per key to bound the work that each key can cause.
 *
 * <p>A bucket starts full and refills at a constant rate. {@link #take} may take more tokens than
 * are left. In that case, requests for that key are denied until the refill has made up the
 * deficit.
 *
 * <p>Confined to the node loop. A bucket is removed once it is full again. If there are too many
 * buckets, the least recently used one is evicted.
 *
 * @param <K> the type of key that has its own bucket, such as a peer
 */
@InternalApi
public final class RateLimiter<K> {

  private static final double SECOND = Duration.ofSeconds(1).toNanos();

  private final double nanosPerToken;
  private final double burstNanos;
  private final int maxKeys;

  /**
   * The time at which each bucket will be full again, in nanoseconds on the monotonic clock. The
   * least recently used bucket comes first. A bucket's current token count is derived from the time
   * that remains until the bucket is full.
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
   * Creates a limiter that refills at a rate of {@code tokens} per second.
   *
   * @param burst the capacity of a bucket, in tokens
   * @param maxKeys the maximum number of buckets to keep
   */
  public static <K> RateLimiter<K> perSecond(long tokens, long burst, int maxKeys) {
    return new RateLimiter<>(SECOND / tokens, burst, maxKeys);
  }

  /**
   * Creates a limiter that refills at a rate of one token per {@code interval}.
   *
   * @param burst the capacity of a bucket, in tokens
   * @param maxKeys the maximum number of buckets to keep
   */
  public static <K> RateLimiter<K> every(Duration interval, long burst, int maxKeys) {
    return new RateLimiter<>(interval.toNanos(), burst, maxKeys);
  }

  /** Returns whether the bucket for {@code key} holds at least one token. */
  public boolean permits(K key, Now now) {
    return missingNanos(key, now) + nanosPerToken <= burstNanos;
  }

  /** Takes the given number of tokens, even if that overdraws the bucket. */
  public void take(K key, long tokens, Now now) {
    long taken = (long) (tokens * nanosPerToken);
    fullAt.putLast(key, now.elapsedNanos() + missingNanos(key, now) + taken);
    while (fullAt.size() > maxKeys || isFirstFull(now)) {
      fullAt.pollFirstEntry();
    }
  }

  /**
   * Takes a token if one is available.
   *
   * @return whether a token was taken
   */
  public boolean tryTake(K key, Now now) {
    boolean permitted = permits(key, now);
    if (permitted) {
      take(key, 1, now);
    }
    return permitted;
  }

  /** Returns the current number of buckets. */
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
