// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.pull.PullSettings;
import java.time.Duration;

/**
 * The intervals and limits for pulling identities.
 *
 * @param pull the intervals and limits for the pull exchange
 * @param maxItems the maximum number of stored identity messages, excluding this node's own
 * @param maxItemBytes the maximum size of an identity message in bytes, including its signature
 * @param maxTotalBytes the maximum total size of all identity messages
 */
public record CertStoreSettings(
    PullSettings pull, int maxItems, int maxItemBytes, long maxTotalBytes) {

  private static final int INTERVALS_REMEMBERED = 100;

  /**
   * Validates the settings and checks that they are consistent with each other.
   *
   * @throws IllegalArgumentException if a setting is invalid; the message identifies the setting
   */
  public CertStoreSettings {
    Require.positive("maxItems", maxItems);
    Require.positive("maxItemBytes", maxItemBytes);
    Require.atLeast("maxTotalBytes", maxTotalBytes, "maxItemBytes", maxItemBytes);
  }

  /**
   * Returns the defaults, which use Fabric's intervals and allow at most 10,000 identity messages.
   * The size limits are 160 KiB per message and 64 MiB in total.
   */
  public static CertStoreSettings defaults() {
    return new CertStoreSettings(
        PullSettings.defaults(), 10_000, PeerIdentity.MAX_MESSAGE_BYTES, 64L * 1024 * 1024);
  }

  /** Returns a copy with the given pull settings. */
  public CertStoreSettings withPull(PullSettings other) {
    return new CertStoreSettings(other, maxItems, maxItemBytes, maxTotalBytes);
  }

  /** Returns a copy of these settings in which every duration is divided by {@code factor}. */
  public CertStoreSettings faster(int factor) {
    return new CertStoreSettings(pull.faster(factor), maxItems, maxItemBytes, maxTotalBytes);
  }

  /** Returns how long to wait before requesting an expired identity again: 100 pull intervals. */
  Duration expiredRetention() {
    return pull.pullInterval().multipliedBy(INTERVALS_REMEMBERED);
  }
}
