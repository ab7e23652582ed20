// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.pull.PullSettings;
import java.time.Duration;

/**
 * The intervals and limits of the identity pull.
 *
 * @param pull the intervals and limits of the exchange
 * @param maxItems the maximum number of stored identity messages, without the own one
 * @param maxItemBytes the largest identity message that is accepted, in bytes with its signature
 * @param maxTotalBytes the maximum size of all identity messages
 */
public record CertStoreSettings(
    PullSettings pull, int maxItems, int maxItemBytes, long maxTotalBytes) {

  private static final int INTERVALS_REMEMBERED = 100;

  /**
   * Checks the values and their relations.
   *
   * @throws IllegalArgumentException naming the invalid value
   */
  public CertStoreSettings {
    Require.positive("maxItems", maxItems);
    Require.positive("maxItemBytes", maxItemBytes);
    Require.atLeast("maxTotalBytes", maxTotalBytes, "maxItemBytes", maxItemBytes);
  }

  /** Fabric's intervals; and at most 10,000 identity messages of 160 KiB, 64 MiB in total. */
  public static CertStoreSettings defaults() {
    return withPull(PullSettings.defaults());
  }

  /** The default limits with other pull settings. */
  public static CertStoreSettings withPull(PullSettings pull) {
    return new CertStoreSettings(pull, 10_000, PeerIdentity.MAX_MESSAGE_BYTES, 64L * 1024 * 1024);
  }

  /** The same limits with every duration divided by {@code factor}. */
  public CertStoreSettings faster(int factor) {
    return new CertStoreSettings(pull.faster(factor), maxItems, maxItemBytes, maxTotalBytes);
  }

  /** How long an expired identity is not requested again: a hundred pull intervals. */
  Duration expiredMemory() {
    return pull.pullInterval().multipliedBy(INTERVALS_REMEMBERED);
  }
}
