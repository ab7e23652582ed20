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
 * validated against this one. Full validation is possible only if no block between the two is
 * missing.
 */
final class ActiveConfiguration {
  private final BlockFormat format;
  private volatile ChannelConfig config;
  private Bytes block;
  private long number;

  private volatile OrderingService orderers;

  /**
   * The number of the last block in the unbroken sequence that starts at the configuration block.
   */
  private long last;

  ActiveConfiguration(BlockFormat format, long number, Bytes block, ChannelConfig config) {
    this.format = format;
    this.number = number;
    this.block = block;
    this.config = config;
    this.orderers = format.orderingService(block).orElse(OrderingService.NONE);
    this.last = number;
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
    ConfigUpdateValidator validator = new ConfigUpdateValidator(format, crypto);
    return next == last + 1
        ? validator.validate(block, candidate)
        : validator.validateAfterGap(block, candidate);
  }

  /** Records that a block without a new configuration was committed. */
  void passed(long committed) {
    if (committed == last + 1) {
      last = committed;
    }
  }

  /** Records that all blocks from {@code first} through {@code end} are in the ledger. */
  void passed(long first, long end) {
    if (!BlockNumbers.isBelow(last + 1, first) && BlockNumbers.isBelow(last, end)) {
      last = end;
    }
  }

  /** Replaces this configuration with the one in a later block. */
  void replace(long newer, Bytes containing, ChannelConfig next) {
    number = newer;
    block = containing;
    config = next;
    orderers = format.orderingService(containing).orElse(OrderingService.NONE);
    last = newer;
  }
}
