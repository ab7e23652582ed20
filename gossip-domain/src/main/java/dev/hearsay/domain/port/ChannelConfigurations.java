// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;

/**
 * The port that passes each accepted channel configuration to the crypto adapter, so that the
 * adapter can enforce the rules in that configuration. Implementations are thread-safe.
 *
 * <p>Not promised: that a verification already in progress uses the new configuration.
 */
public interface ChannelConfigurations {

  /**
   * Replaces the configuration of a channel.
   *
   * @throws IllegalArgumentException if an organization's MSP is unusable; the previous
   *     configuration remains in effect
   */
  void accept(ChannelConfig config);

  /**
   * Removes the configuration of a channel. Unknown channels are ignored. A node releases an
   * earlier configuration separately, with {@link LedgerCrypto#verifyPresent}.
   */
  void forget(ChannelId channel);
}
