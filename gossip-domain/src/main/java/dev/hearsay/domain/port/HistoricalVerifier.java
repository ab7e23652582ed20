// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;

/**
 * The role of {@link MessageCryptoService} that selects an earlier configuration for verifying
 * older blocks. A node needs it after joining with a configuration that its ledger has not reached.
 */
public interface HistoricalVerifier {

  /**
   * Uses an earlier configuration to verify the older blocks of its channel, and to find the {@link
   * ChannelAuthorizer#signers signers} of configuration updates. Each call replaces the previous
   * one, until {@link #verifyPresent} is called. The default keeps using the current configuration,
   * which omits {@link SecurityCheck#HISTORICAL_CONFIGURATION}.
   *
   * @param last the number of the last of the older blocks, unsigned
   */
  default void verifyPast(ChannelConfig earlier, long last) {
    DefaultMethodProbe.signalIfProbe(earlier.channel());
  }

  /** Verifies all blocks of a channel with its current configuration again. */
  default void verifyPresent(ChannelId channel) {}
}
