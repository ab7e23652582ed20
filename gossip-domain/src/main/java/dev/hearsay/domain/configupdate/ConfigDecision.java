// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.config.ChannelConfig;
import java.util.Optional;

/** The result of validating a new configuration. Each reason is one line. */
public sealed interface ConfigDecision {

  /** The configuration that takes effect; empty if it is ignored or refused. */
  default Optional<ChannelConfig> adopted() {
    return switch (this) {
      case Accepted accepted -> Optional.of(accepted.config());
      case Unproven unproven -> Optional.of(unproven.config());
      case Ignored ignored -> Optional.empty();
      case Refused refused -> Optional.empty();
    };
  }

  /** The required administrators signed the update. It takes effect with the next block. */
  record Accepted(ChannelConfig config) implements ConfigDecision {}

  /**
   * The configuration takes effect, but only the orderers vouch for it.
   *
   * @param reason why the administrators' signatures could not be checked
   */
  record Unproven(ChannelConfig config, String reason) implements ConfigDecision {}

  /** The transaction is invalid. The block is committed, and the current configuration stays. */
  record Ignored(String reason) implements ConfigDecision {}

  /** The update is not allowed, and the block must not be committed. */
  record Refused(String reason) implements ConfigDecision {}
}
