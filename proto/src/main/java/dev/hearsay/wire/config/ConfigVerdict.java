// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import dev.hearsay.domain.config.ChannelConfig;

/** The verdict of {@link ConfigValidator} on a new configuration. Each reason is a single line. */
public sealed interface ConfigVerdict {

  /**
   * The member organizations' administrators approved the configuration. It takes effect with the
   * next block.
   */
  record Accepted(ChannelConfig config) implements ConfigVerdict {}

  /**
   * The transaction is invalid. The block is still part of the ledger, but the current
   * configuration remains in effect.
   */
  record Ignored(String reason) implements ConfigVerdict {}

  /**
   * The configuration must not take effect, and the block must not be appended to a ledger.
   *
   * @param reason the offending element and the rule that it violates
   */
  record Refused(String reason) implements ConfigVerdict {}
}
