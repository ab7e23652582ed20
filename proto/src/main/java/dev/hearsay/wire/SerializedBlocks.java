// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.LastConfig;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.OrdererBlockMetadata;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A parser and encoder for the outer structure of blocks. The transactions and metadata of a parsed
 * block remain views of the input.
 */
@InternalApi
public final class SerializedBlocks {

  /**
   * The memory that callers allocate to examine one transaction. The parser's budget grows with the
   * input size. A real transaction contains its creator's certificate, so it is large enough to add
   * at least this much to the budget.
   */
  private static final long TRANSACTION_COST = 768;

  /**
   * The number of metadata entries after the signatures: last configuration, transaction filter,
   * orderer and commit hash. All of them are empty in a new block.
   */
  private static final int OTHER_METADATA = 4;

  /** The index of the metadata entry that Fabric calls the transactions filter. */
  private static final int VALIDITY_FLAGS = 2;

  private SerializedBlocks() {}

  /** Encodes a new block. */
  public static Bytes encode(
      BlockHeader header, List<ByteString> transactions, Metadata signatures) {
    Block.Builder block = Block.newBuilder().setHeader(header);
    block.getDataBuilder().addAllData(transactions);
    block
        .getMetadataBuilder()
        .addMetadata(signatures.toByteString())
        .addAllMetadata(Collections.nCopies(OTHER_METADATA, ByteString.EMPTY));
    return Bytes.wrap(block.build().toByteArray());
  }

  /** Encodes the metadata value that orderers sign and that {@link #lastConfiguration} reads. */
  public static ByteString signedValue(long lastConfiguration) {
    LastConfig last = LastConfig.newBuilder().setIndex(lastConfiguration).build();
    return OrdererBlockMetadata.newBuilder().setLastConfig(last).build().toByteString();
  }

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
   * @throws InvalidProtocolBufferException in the same cases as {@link #parse}
   */
  public static List<Bytes> transactions(Bytes serialized) throws InvalidProtocolBufferException {
    return transactions(parse(serialized));
  }

  /** Returns the serialized transactions of a parsed block. */
  public static List<Bytes> transactions(Block block) {
    return ZeroCopy.toBytes(block.getData().getDataList());
  }

  /**
   * Works like {@link #transactions(Bytes)}, but returns an empty list if the bytes are not a
   * block.
   */
  public static List<Bytes> transactionsOrNone(Bytes serialized) {
    try {
      return transactions(serialized);
    } catch (InvalidProtocolBufferException malformed) {
      return List.of();
    }
  }

  /**
   * Returns a block with an empty list of validity flags, as an orderer creates it. Zeros would
   * mean that the transactions are valid. A block that has no flags is not copied.
   *
   * @throws IllegalArgumentException if the bytes are not a block
   */
  public static Bytes withoutValidityFlags(Bytes serialized) {
    try {
      Block block = parse(serialized);
      List<ByteString> metadata = block.getMetadata().getMetadataList();
      if (metadata.size() <= VALIDITY_FLAGS || metadata.get(VALIDITY_FLAGS).isEmpty()) {
        return serialized;
      }
      Block.Builder cleared = block.toBuilder();
      cleared.getMetadataBuilder().setMetadata(VALIDITY_FLAGS, ByteString.EMPTY);
      return Bytes.wrap(cleared.build().toByteArray());
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("not a block", malformed);
    }
  }

  /**
   * Returns the first transaction of a non-empty block, or empty if that transaction is malformed.
   */
  public static Optional<Transaction> firstTransaction(Block block) {
    return Transaction.read(ZeroCopy.toBytes(block.getData().getData(0)));
  }

  /**
   * Returns the first metadata entry, which holds the orderers' signatures and the value that they
   * signed.
   */
  public static Metadata signatures(Block block) throws InvalidProtocolBufferException {
    return BoundedParser.parseAlone(
        Metadata.getDefaultInstance(), ZeroCopy.toBytes(block.getMetadata().getMetadata(0)));
  }

  /**
   * Returns the number of the latest configuration block (unsigned), as signed by the orderers.
   * Returns 0 if the signed value has another format, as it does in old networks.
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
   * Summarizes a parsed block, or returns empty if the block lacks a header, metadata or a readable
   * transaction.
   *
   * @throws InvalidProtocolBufferException if the block's signatures are malformed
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
