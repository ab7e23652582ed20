// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.testkit.crypto.KeylessBlock;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import java.util.Optional;

/**
 * The keyless format, in which the metadata stands for validity flags, because no hash covers it.
 */
final class FlaggedBlockFormat implements BlockFormat {
  private final BlockFormat keyless = new KeylessBlockFormat();

  @Override
  public Bytes withoutValidityFlags(Bytes block) {
    return KeylessBlock.withMetadata(block, "");
  }

  @Override
  public Optional<BlockSummary> summarize(Bytes block) {
    return keyless.summarize(block);
  }

  @Override
  public Optional<Long> numberOf(Bytes header) {
    return keyless.numberOf(header);
  }

  @Override
  public Optional<ChannelConfig> configuration(Bytes block) {
    return keyless.configuration(block);
  }

  @Override
  public Optional<OrderingService> orderingService(Bytes block) {
    return keyless.orderingService(block);
  }

  @Override
  public Optional<ConfigTransaction> configTransaction(Bytes block) {
    return keyless.configTransaction(block);
  }
}
