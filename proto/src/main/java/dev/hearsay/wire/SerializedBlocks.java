// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.OrdererBlockMetadata;
import java.util.List;
import java.util.Optional;

/** Parses the outer structure of blocks. Transactions and metadata stay views of the input. */
@InternalApi
public final class SerializedBlocks {

  /**
   * What callers allocate to examine a transaction. A real transaction pays for this by its size,
   * because it contains its creator's certificate.
   */
  private static final long TRANSACTION_COST = 768;

  private SerializedBlocks() {}

  /**
   * Parses a block.
   *
   * @throws InvalidProtocolBufferException if the bytes are not a block, or if they exceed the
   *     budget of the {@link BoundedParser}
   */
  public static Block parse(Bytes serialized) throws InvalidProtocolBufferException {
    BoundedParser parser = BoundedParser.of(serialized);
    Block block = parser.parse(Block.getDefaultInstance(), serialized);
    parser.spend(TRANSACTION_COST * block.getData().getDataCount());
    return block;
  }

  /**
   * Returns the serialized transactions of a block.
   *
   * @throws InvalidProtocolBufferException as {@link #parse} does
   */
  public static List<Bytes> transactions(Bytes serialized) throws InvalidProtocolBufferException {
    return ZeroCopy.toBytes(parse(serialized).getData().getDataList());
  }

  /** The first transaction of a block that has one; empty if it is malformed. */
  public static Optional<Transaction> firstTransaction(Block block) {
    return Transaction.read(ZeroCopy.toBytes(block.getData().getData(0)));
  }

  /** The first metadata entry: the signatures of the orderers, and the value that they signed. */
  public static Metadata signatures(Block block) throws InvalidProtocolBufferException {
    return BoundedParser.parseAlone(
        Metadata.getDefaultInstance(), ZeroCopy.toBytes(block.getMetadata().getMetadata(0)));
  }

  /**
   * The number of the last configuration block, unsigned, as the orderers signed it; 0 if the
   * signed value is in another format, as in old networks.
   */
  public static long lastConfiguration(Metadata signatures) {
    try {
      return BoundedParser.parseAlone(
              OrdererBlockMetadata.getDefaultInstance(), ZeroCopy.toBytes(signatures.getValue()))
          .getLastConfig()
          .getIndex();
    } catch (InvalidProtocolBufferException otherFormat) {
      return 0;
    }
  }

  /**
   * Summarizes a parsed block; empty if it has no header, metadata or readable transaction.
   *
   * @throws InvalidProtocolBufferException if its signatures are malformed
   */
  public static Optional<BlockSummary> summarize(Block block)
      throws InvalidProtocolBufferException {
    if (!block.hasHeader()
        || block.getMetadata().getMetadataCount() == 0
        || block.getData().getDataCount() == 0) {
      return Optional.empty();
    }
    Metadata signatures = signatures(block);
    return firstTransaction(block)
        .map(first ->
            new BlockSummary(
                first.channel(),
                block.getHeader().getNumber(),
                block.getData().getDataCount(),
                signatures.getSignaturesCount(),
                lastConfiguration(signatures)));
  }
}
