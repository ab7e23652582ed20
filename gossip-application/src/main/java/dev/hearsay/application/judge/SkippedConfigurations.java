// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import java.util.Optional;

/**
 * The rule that no channel skips a configuration. Each block names the latest configuration block,
 * so the first block after a gap shows whether the gap contains one.
 *
 * @param known the number of the latest configuration block that the channel has or does not need
 * @param sequence the sequence number of the configuration in effect
 */
public record SkippedConfigurations(long known, long sequence) {

  /**
   * Returns whether a configuration is missing before the first block after a gap.
   *
   * @param named the number of the configuration block that this block names
   * @param ownSequence the sequence number of the configuration in this block, if it has one
   */
  public boolean existBefore(long named, Optional<Long> ownSequence) {
    return isBelow(known, named) && !ownSequence.equals(Optional.of(sequence + 1));
  }
}
