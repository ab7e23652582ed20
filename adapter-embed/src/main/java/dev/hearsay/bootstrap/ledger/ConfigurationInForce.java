// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.ConfigVerdict;
import java.util.Optional;

/**
 * The configuration that applies after the last block of a ledger. The next one is judged by it, as
 * long as no block between the two is missing.
 */
final class ConfigurationInForce {
  private ChannelConfig config;
  private Bytes block;
  private long number;

  private volatile OrderingService orderers;

  /** The last block without a gap after the configuration. */
  private long last;

  /** A channel that is joined from the block with {@code config}. */
  ConfigurationInForce(long number, Bytes block, ChannelConfig config) {
    this.number = number;
    this.block = block;
    this.config = config;
    this.orderers = orderersIn(block);
    this.last = number;
  }

  private static OrderingService orderersIn(Bytes block) {
    return ConfigBlocks.orderingService(block).orElse(OrderingService.NONE);
  }

  ChannelConfig config() {
    return config;
  }

  /** The number of the block that contains it. */
  long number() {
    return number;
  }

  /** The orderers that it names. Thread-safe. */
  OrderingService orderers() {
    return orderers;
  }

  /**
   * Judges the configuration in the next block. Empty if it has none, or one that was replaced by
   * this one.
   */
  Optional<ConfigVerdict> judge(long next, Bytes candidate, ConfigValidator validator) {
    if (!BlockNumbers.isBelow(number, next)) {
      return Optional.empty();
    }
    return next == last + 1
        ? validator.validate(block, candidate)
        : validator.validateAfterGap(block, candidate);
  }

  /** A block without a new configuration was appended. */
  void passed(long appended) {
    if (appended == last + 1) {
      last = appended;
    }
  }

  /** All blocks from {@code first} to {@code end} are in the ledger. */
  void passed(long first, long end) {
    if (!BlockNumbers.isBelow(last + 1, first) && BlockNumbers.isBelow(last, end)) {
      last = end;
    }
  }

  /** The configuration in a block takes the place of this one. */
  void replace(long newer, Bytes containing, ChannelConfig next) {
    number = newer;
    block = containing;
    config = next;
    orderers = orderersIn(containing);
    last = newer;
  }
}
