// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import java.util.function.Consumer;

/** The values of {@link PullLimits}, which a test lowers so that it can reach them. */
public final class LoweredPullLimits {
  private static final PullLimits DEFAULTS = PullLimits.defaults();

  public int maxDigests = DEFAULTS.maxDigests();
  public int maxDigestBytes = DEFAULTS.maxDigestBytes();
  public long maxUpdateBytes = DEFAULTS.maxUpdateBytes();
  public long maxPeerBytesPerSecond = DEFAULTS.maxPeerBytesPerSecond();
  public int maxHellos = DEFAULTS.maxHellos();
  public int maxHellosPerPeer = DEFAULTS.maxHellosPerPeer();
  public int maxRequestsPerHello = DEFAULTS.maxRequestsPerHello();

  private LoweredPullLimits() {}

  /** Returns the default limits with the given changes. */
  public static PullLimits with(Consumer<LoweredPullLimits> change) {
    LoweredPullLimits values = new LoweredPullLimits();
    change.accept(values);
    return new PullLimits(
        values.maxDigests,
        values.maxDigestBytes,
        values.maxUpdateBytes,
        values.maxPeerBytesPerSecond,
        values.maxHellos,
        values.maxHellosPerPeer,
        values.maxRequestsPerHello);
  }
}
