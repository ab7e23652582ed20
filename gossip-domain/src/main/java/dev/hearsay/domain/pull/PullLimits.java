// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.limit.Require;

/**
 * Limits on a pull exchange.
 *
 * @param maxDigests the maximum number of digests in one message, and therefore the maximum number
 *     of items that a round requests from one peer
 * @param maxDigestBytes the maximum length of a digest in bytes
 * @param maxUpdateBytes the maximum total size of the items in one response; an item that exceeds
 *     this limit is sent on its own
 * @param maxPeerBytesPerSecond the maximum average rate at which items are sent to one peer. Bursts
 *     of one second's worth are allowed, and a larger response delays the following ones
 * @param maxHellos the maximum number of remembered {@code hello} messages, each of which starts an
 *     exchange
 * @param maxHellosPerPeer the maximum number of remembered {@code hello} messages per peer
 * @param maxRequestsPerHello the maximum number of requests that this node sends or accepts after
 *     one {@code hello} message
 */
@InternalApi
public record PullLimits(
    int maxDigests,
    int maxDigestBytes,
    long maxUpdateBytes,
    long maxPeerBytesPerSecond,
    int maxHellos,
    int maxHellosPerPeer,
    int maxRequestsPerHello) {

  private static final long MIB = 1L << 20;

  /**
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a value is not positive
   */
  public PullLimits {
    Require.positive("maxDigests", maxDigests);
    Require.positive("maxDigestBytes", maxDigestBytes);
    Require.positive("maxUpdateBytes", maxUpdateBytes);
    Require.positive("maxPeerBytesPerSecond", maxPeerBytesPerSecond);
    Require.positive("maxHellos", maxHellos);
    Require.positive("maxHellosPerPeer", maxHellosPerPeer);
    Require.positive("maxRequestsPerHello", maxRequestsPerHello);
  }

  /**
   * Returns the default limits: 10,000 digests of 64 bytes each, 4 MiB per response, 16 MiB per
   * second, 4,096 {@code hello} messages in total and 8 per peer, and 32 requests per {@code hello}
   * message.
   */
  public static PullLimits defaults() {
    return new PullLimits(
        /* maxDigests= */ 10_000,
        /* maxDigestBytes= */ 64,
        /* maxUpdateBytes= */ 4 * MIB,
        /* maxPeerBytesPerSecond= */ 16 * MIB,
        /* maxHellos= */ 4_096,
        /* maxHellosPerPeer= */ 8,
        /* maxRequestsPerHello= */ 32);
  }
}
