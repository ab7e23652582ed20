// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import java.util.Optional;

/**
 * The part of {@link MessageCryptoService} that selects an earlier configuration for verifying
 * older blocks. A node needs this ability if it joins a channel using a configuration block that
 * the node's ledger has not reached yet.
 */
public interface HistoricalVerifier {

  /**
   * Uses an earlier configuration to verify the channel's older blocks and to find the {@link
   * ChannelAuthorizer#signers signers} of configuration updates. Each call replaces the
   * configuration set by the previous call, and applies until {@link #verifyPresent} is called. The
   * default implementation keeps using the current configuration, which disables {@link
   * SecurityCheck#HISTORICAL_CONFIGURATION}.
   *
   * @param last the unsigned number of the last block to verify with the earlier configuration
   */
  default void verifyPast(ChannelConfig earlier, long last) {
    DefaultMethodProbe.signalIfProbe(earlier.channel());
  }

  /**
   * Switches back to verifying all of a channel's blocks with its current configuration.
   *
   * <p><b>A wrapper must forward this method.</b> The default implementation does nothing, so the
   * configuration from {@link #verifyPast} silently stays in effect. {@code CryptoContract} detects
   * the omission.
   */
  default void verifyPresent(ChannelId channel) {}

  /**
   * Returns a verifier for the blocks that were created under a configuration, without affecting
   * any other verification. A node uses it to check the signatures of backfilled blocks. The
   * default implementation returns empty, which disables {@link SecurityCheck#BACKFILL_SIGNATURES}.
   *
   * @throws IllegalArgumentException if the configuration cannot be used
   */
  default Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    return Optional.empty();
  }
}
