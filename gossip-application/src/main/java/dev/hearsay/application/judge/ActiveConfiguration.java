// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.application.judge.ConfigurationPool.SharedBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.configupdate.ConfigUpdateValidator;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The configuration that is in effect after the last block of a ledger. The next configuration is
 * validated against this one. Its MSPs are shared with the other channels.
 */
public final class ActiveConfiguration {
  private final BlockFormat format;
  private final ConfigurationPool pool;
  private volatile ChannelConfig config;
  private SharedBlock block;
  private long number;

  private volatile OrderingService orderers;

  public ActiveConfiguration(
      BlockFormat format, ConfigurationPool pool, long number, Bytes block, ChannelConfig config) {
    this.format = format;
    this.pool = pool;
    this.number = number;
    this.config = pool.share(config);
    this.block = SharedBlock.of(block, this.config);
    this.orderers = format.orderingService(block).orElse(OrderingService.NONE);
  }

  /** Returns another configuration of the same channel. */
  ActiveConfiguration other(long otherNumber, Bytes containing, ChannelConfig other) {
    return new ActiveConfiguration(format, pool, otherNumber, containing, other);
  }

  public ChannelConfig config() {
    return config;
  }

  /** Returns the number of the block that contains the configuration. */
  long number() {
    return number;
  }

  /** Returns the orderers listed in the configuration. Thread-safe. */
  public OrderingService orderers() {
    return orderers;
  }

  /**
   * Validates the configuration in the next block. Returns empty if the block contains no
   * configuration, or if its configuration is outdated.
   */
  Optional<ConfigDecision> validate(
      long next, Bytes candidate, Supplier<ConfigUpdateValidator> rules) {
    // Ordinary blocks must not pay for putting the configuration block together.
    if (!BlockNumbers.isBelow(number, next) || format.configTransaction(candidate).isEmpty()) {
      return Optional.empty();
    }
    return rules.get().validate(block.bytes(), candidate).map(this::share);
  }

  private ConfigDecision share(ConfigDecision decision) {
    return switch (decision) {
      case ConfigDecision.Accepted(var next) -> new ConfigDecision.Accepted(pool.share(next));
      case ConfigDecision.Ignored ignored -> ignored;
      case ConfigDecision.Refused refused -> refused;
    };
  }

  /** Replaces this configuration with the one in a later block. */
  void replace(long newer, Bytes containing, ChannelConfig next) {
    number = newer;
    config = pool.share(next);
    block = SharedBlock.of(containing, config);
    orderers = format.orderingService(containing).orElse(OrderingService.NONE);
  }
}
