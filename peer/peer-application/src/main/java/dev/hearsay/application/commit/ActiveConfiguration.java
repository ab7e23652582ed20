// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.configupdate.ConfigUpdateValidator;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.Optional;

/**
 * The configuration that is in effect after the last block of a ledger. The next configuration is
 * validated against this one.
 */
final class ActiveConfiguration {
  private final BlockFormat format;
  private volatile ChannelConfig config;
  private Bytes block;
  private long number;

  private volatile OrderingService orderers;

  ActiveConfiguration(BlockFormat format, long number, Bytes block, ChannelConfig config) {
    this.format = format;
    this.number = number;
    this.block = block;
    this.config = config;
    this.orderers = format.orderingService(block).orElse(OrderingService.NONE);
  }

  ChannelConfig config() {
    return config;
  }

  /** Returns the number of the block that contains the configuration. */
  long number() {
    return number;
  }

  /** Returns the orderers listed in the configuration. Thread-safe. */
  OrderingService orderers() {
    return orderers;
  }

  /**
   * Validates the configuration in the next block. Returns empty if the block contains no
   * configuration, or if its configuration is outdated.
   */
  Optional<ConfigDecision> validate(long next, Bytes candidate, MessageCryptoService crypto) {
    if (!BlockNumbers.isBelow(number, next)) {
      return Optional.empty();
    }
    return new ConfigUpdateValidator(format, crypto).validate(block, candidate);
  }

  /** Replaces this configuration with the one in a later block. */
  void replace(long newer, Bytes containing, ChannelConfig next) {
    number = newer;
    block = containing;
    config = next;
    orderers = format.orderingService(containing).orElse(OrderingService.NONE);
  }
}
