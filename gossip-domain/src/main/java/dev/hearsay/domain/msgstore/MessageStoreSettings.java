// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The limits of a message store.
 *
 * @param maxEntries the maximum number of messages, including expired ones
 * @param maxBytes the maximum total size of the messages, including expired ones
 * @param ttl the time after which a message expires, or {@link #FOREVER} to disable expiration; a
 *     message is removed after twice this time
 */
public record MessageStoreSettings(int maxEntries, long maxBytes, Duration ttl) {

  /** The time to live for messages that never expire. */
  public static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

  private static final int SCANS_PER_TTL = 100;

  /**
   * The maximum time to live, about 146 years. Twice this duration in nanoseconds still fits in a
   * {@code long}.
   */
  private static final Duration MAX_TTL = Duration.ofNanos(Long.MAX_VALUE / 2);

  /**
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a value is invalid; the message identifies the value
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

  /** Returns settings for a store whose messages never expire. */
  public static MessageStoreSettings withoutExpiry(int maxEntries, long maxBytes) {
    return new MessageStoreSettings(maxEntries, maxBytes, FOREVER);
  }

  /** Returns whether messages expire. */
  public boolean expires() {
    return !ttl.equals(FOREVER);
  }

  /**
   * Returns the interval at which {@code expire} should be called, which is one hundredth of the
   * time to live.
   */
  public Duration scanInterval() {
    return ttl.dividedBy(SCANS_PER_TTL);
  }
}
