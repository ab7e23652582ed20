// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * Timeouts and retry delays for fetching blocks from orderers. The equivalent Fabric settings are
 * under {@code peer.deliveryclient}.
 *
 * @param firstPause the delay before an orderer is retried after a failure (Fabric's {@code
 *     minimalReconnectInterval}). The delay doubles with each further failure
 * @param longestPause the maximum retry delay (Fabric's {@code reConnectBackoffThreshold}). It is
 *     capped at 30 seconds so that delivery resumes quickly after a long outage
 * @param connectTimeout how long the transport tries to reach an orderer (Fabric's {@code
 *     connTimeout})
 * @param giveUpAfter how long a dynamic leader keeps trying while no orderer is reachable (Fabric's
 *     {@code reconnectTotalTimeThreshold})
 * @param lagTimeout the longest time for which an orderer may withhold a block that the node knows
 *     about (Fabric's {@code blockCensorshipTimeoutKey}). The node asks other orderers after a
 *     third of this time, and switches another third after one of them has proven the block
 */
public record DeliverySettings(
    Duration firstPause,
    Duration longestPause,
    Duration connectTimeout,
    Duration giveUpAfter,
    Duration lagTimeout) {

  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  /**
   * Validates the settings and caps {@code longestPause}.
   *
   * @throws IllegalArgumentException if a duration is not positive
   */
  public DeliverySettings {
    Require.positive("firstPause", firstPause);
    Require.positive("longestPause", longestPause);
    Require.positive("connectTimeout", connectTimeout);
    Require.positive("giveUpAfter", giveUpAfter);
    Require.positive("lagTimeout", lagTimeout);
    longestPause = longestPause.compareTo(MAX_PAUSE) < 0 ? longestPause : MAX_PAUSE;
  }

  /** Returns the default settings, which match Fabric's except for {@code longestPause}. */
  public static DeliverySettings defaults() {
    return new DeliverySettings(
        Duration.ofMillis(100),
        MAX_PAUSE,
        Duration.ofSeconds(3),
        Duration.ofHours(1),
        Duration.ofSeconds(30));
  }
}
