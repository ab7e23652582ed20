// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.wire.SerializedBlocks;
import java.util.Optional;

/** The block format adapter for Fabric's protobuf blocks. */
public final class FabricBlockFormat implements BlockFormat {

  @Override
  public Optional<BlockSummary> summarize(Bytes block) {
    try {
      return SerializedBlocks.summarize(SerializedBlocks.parse(block));
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<Long> numberOf(Bytes header) {
    try {
      return Optional.of(SerializedBlocks.parse(header))
          .filter(block -> block.hasHeader())
          .map(block -> block.getHeader().getNumber());
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<ChannelConfig> configuration(Bytes block) {
    return ConfigBlocks.read(block).map(config -> config.withBlock(Bytes.EMPTY));
  }

  @Override
  public Bytes withoutValidityFlags(Bytes block) {
    try {
      return SerializedBlocks.withoutValidityFlags(block);
    } catch (IllegalArgumentException notABlock) {
      return block;
    }
  }

  @Override
  public Optional<OrderingService> orderingService(Bytes block) {
    return ConfigBlocks.orderingService(block);
  }

  @Override
  public Optional<ConfigTransaction> configTransaction(Bytes block) {
    return FabricConfigTransaction.in(block).map(ConfigTransaction.class::cast);
  }
}
