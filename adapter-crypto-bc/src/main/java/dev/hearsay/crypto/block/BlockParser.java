// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.OrdererBlockMetadata;
import java.util.Optional;

/** Parses the parts of a block that verification needs, without copying transactions. */
final class BlockParser {

  private BlockParser() {}

  static Block parse(Bytes serialized) throws InvalidProtocolBufferException {
    return SerializedBlocks.parse(serialized);
  }

  /** The first transaction of a block that has one; empty if it is malformed. */
  static Optional<Transaction> firstTransaction(Block block) {
    return Transaction.read(ZeroCopy.toBytes(block.getData().getData(0)));
  }

  /** Whether the hash in the header is that of the block's transactions. */
  static boolean hasValidDataHash(Block block, HashFunction function) {
    Bytes[] transactions =
        block.getData().getDataList().stream().map(ZeroCopy::toBytes).toArray(Bytes[]::new);
    return function.hash(transactions).equals(ZeroCopy.toBytes(block.getHeader().getDataHash()));
  }

  static Bytes headerBytes(BlockHeader header) {
    return BlockHashes.headerBytes(
        header.getNumber(),
        ZeroCopy.toBytes(header.getPreviousHash()),
        ZeroCopy.toBytes(header.getDataHash()));
  }

  /** The first metadata entry: the signatures of the orderers, and the value that they signed. */
  static Metadata signatures(Block block) throws InvalidProtocolBufferException {
    return BoundedParser.parseAlone(
        Metadata.getDefaultInstance(), ZeroCopy.toBytes(block.getMetadata().getMetadata(0)));
  }

  /**
   * The number of the last configuration block, unsigned, as the orderers signed it; 0 if the
   * signed value is in another format, as in old networks.
   */
  static long lastConfiguration(Metadata signatures) {
    try {
      return BoundedParser.parseAlone(
              OrdererBlockMetadata.getDefaultInstance(), ZeroCopy.toBytes(signatures.getValue()))
          .getLastConfig()
          .getIndex();
    } catch (InvalidProtocolBufferException otherFormat) {
      return 0;
    }
  }
}
