// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.limit.Require;
import java.util.function.Consumer;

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
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these limits, for example {@code with(values -> values.maxDigests =
   * 100)}.
   */
  public PullLimits with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.maxDigests = maxDigests;
    values.maxDigestBytes = maxDigestBytes;
    values.maxUpdateBytes = maxUpdateBytes;
    values.maxPeerBytesPerSecond = maxPeerBytesPerSecond;
    values.maxHellos = maxHellos;
    values.maxHellosPerPeer = maxHellosPerPeer;
    values.maxRequestsPerHello = maxRequestsPerHello;
    change.accept(values);
    return values.build();
  }

  /** Mutable values for building new limits, initialized to the defaults. */
  public static final class Builder {
    public int maxDigests = 10_000;
    public int maxDigestBytes = 64;
    public long maxUpdateBytes = 4 * MIB;
    public long maxPeerBytesPerSecond = 16 * MIB;
    public int maxHellos = 4_096;
    public int maxHellosPerPeer = 8;
    public int maxRequestsPerHello = 32;

    private Builder() {}

    private PullLimits build() {
      return new PullLimits(
          maxDigests,
          maxDigestBytes,
          maxUpdateBytes,
          maxPeerBytesPerSecond,
          maxHellos,
          maxHellosPerPeer,
          maxRequestsPerHello);
    }
  }
}
