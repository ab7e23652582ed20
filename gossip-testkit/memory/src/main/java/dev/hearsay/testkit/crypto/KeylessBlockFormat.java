// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import java.util.Optional;

/**
 * The format of the blocks created by {@link KeylessAuthority#newOrderedBlock}. Each block has one
 * transaction.
 */
@InternalApi
public final class KeylessBlockFormat implements BlockFormat {

  @Override
  public Optional<BlockSummary> summarize(Bytes block) {
    return KeylessBlock.parse(block)
        .map(read ->
            new BlockSummary(
                read.channel(),
                read.number(),
                1,
                read.number() == 0 ? 0 : 1,
                read.lastConfiguration()));
  }

  @Override
  public Optional<ChannelConfig> configuration(Bytes block) {
    return configIn(block).map(KeylessConfig::toChannelConfig);
  }

  @Override
  public Optional<OrderingService> orderingService(Bytes block) {
    return configIn(block).map(KeylessConfig::orderingService);
  }

  @Override
  public Optional<ConfigTransaction> configTransaction(Bytes block) {
    return KeylessBlock.parse(block).flatMap(KeylessTransaction::in);
  }

  @Override
  public Optional<Long> numberOf(Bytes header) {
    return summarize(header).map(BlockSummary::number);
  }

  private static Optional<KeylessConfig> configIn(Bytes block) {
    KeylessBlock read =
        KeylessBlock.parse(block).orElseThrow(() -> new InvalidConfigException("not a block"));
    return KeylessTransaction.in(read).map(KeylessTransaction::config);
  }
}
