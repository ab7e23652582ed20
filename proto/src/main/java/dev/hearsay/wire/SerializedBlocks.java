// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.common.Block;
import java.util.List;

/** Parses the outer structure of blocks. Transactions and metadata stay views of the input. */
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
}
