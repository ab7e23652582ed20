// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.config.ChannelConfig;
import java.util.Optional;

/**
 * The result of validating a new configuration. If a result includes a reason, the reason is a
 * single line of text.
 */
public sealed interface ConfigDecision {

  /**
   * Returns the configuration that takes effect, or empty if the new configuration was ignored or
   * rejected.
   */
  default Optional<ChannelConfig> adopted() {
    return switch (this) {
      case Accepted accepted -> Optional.of(accepted.config());

      case Ignored _ -> Optional.empty();
      case Refused refused -> Optional.empty();
    };
  }

  /**
   * The required administrators signed the update. The new configuration takes effect with the next
   * block.
   */
  record Accepted(ChannelConfig config) implements ConfigDecision {}

  /**
   * The transaction is invalid. The block is committed, but the current configuration remains in
   * effect.
   */
  record Ignored(String reason) implements ConfigDecision {}

  /** The update is not allowed, and the block must not be committed. */
  record Refused(String reason) implements ConfigDecision {}
}
