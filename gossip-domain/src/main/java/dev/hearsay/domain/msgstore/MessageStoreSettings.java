// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The limits of a message store.
 *
 * @param maxEntries the maximum number of messages, including expired ones
 * @param maxBytes the maximum size of all messages, including expired ones
 * @param ttl a message expires after this time, and is removed after twice this time; {@link
 *     #FOREVER} for never
 */
public record MessageStoreSettings(int maxEntries, long maxBytes, Duration ttl) {

  /** Messages do not expire. */
  public static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

  private static final int SCANS_PER_TTL = 100;

  /** About 146 years, so that twice the time still fits into a {@code long} of nanoseconds. */
  private static final Duration MAX_TTL = Duration.ofNanos(Long.MAX_VALUE / 2);

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException naming the invalid value
   */
  public MessageStoreSettings {
    Require.positive("maxEntries", maxEntries);
    Require.positive("maxBytes", maxBytes);
    Require.positive("ttl", ttl);
    Require.that(
        ttl.equals(FOREVER) || ttl.compareTo(MAX_TTL) <= 0,
        "ttl",
        ttl,
        "be FOREVER, or at most " + MAX_TTL);
  }

  /** Limits without expiry. */
  public static MessageStoreSettings withoutExpiry(int maxEntries, long maxBytes) {
    return new MessageStoreSettings(maxEntries, maxBytes, FOREVER);
  }

  /** Whether messages expire. */
  public boolean expires() {
    return !ttl.equals(FOREVER);
  }

  /** How often {@code expire} should be called: a hundred times per time to live. */
  public Duration scanInterval() {
    return ttl.dividedBy(SCANS_PER_TTL);
  }
}
