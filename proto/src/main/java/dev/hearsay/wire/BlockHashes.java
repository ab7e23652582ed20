// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.der.Der;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;

/** The hash computations that link a channel's blocks into a chain. */
@InternalApi
public final class BlockHashes {

  private BlockHashes() {}

  /**
   * Returns the header bytes that are hashed and signed: a DER SEQUENCE of the block number, the
   * previous block's hash and the data hash.
   *
   * @param number the block number (unsigned)
   */
  public static Bytes headerBytes(long number, Bytes previousHash, Bytes dataHash) {
    BigInteger unsigned =
        new BigInteger(1, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    return Bytes.wrap(
        Der.constructed(
            Der.SEQUENCE,
            List.of(
                Der.integer(unsigned),
                Der.octetString(previousHash.toArray()),
                Der.octetString(dataHash.toArray()))));
  }

  /**
   * Returns the hashes that link a block to its neighbors, or {@link BlockLink#UNKNOWN} if the
   * block is malformed.
   */
  public static BlockLink linkOf(Bytes serialized, HashFunction function) {
    try {
      Block block = SerializedBlocks.parse(serialized);
      return block.hasHeader()
          ? new BlockLink(
              function.hash(headerBytes(block.getHeader())),
              ZeroCopy.toBytes(block.getHeader().getPreviousHash()))
          : BlockLink.UNKNOWN;
    } catch (InvalidProtocolBufferException malformed) {
      return BlockLink.UNKNOWN;
    }
  }

  /** Returns the hash of a block's transactions in a Fabric network. */
  public static Bytes dataHash(List<Bytes> transactions) {
    return HashFunction.SHA256.hash(transactions.toArray(Bytes[]::new));
  }

  /** Returns whether the data hash in the header matches the block's transactions. */
  public static boolean hasValidDataHash(Block block, HashFunction function) {
    Bytes[] transactions = SerializedBlocks.transactions(block).toArray(Bytes[]::new);
    return function.hash(transactions).equals(ZeroCopy.toBytes(block.getHeader().getDataHash()));
  }

  /** Returns the bytes of a parsed header that are hashed and signed. */
  public static Bytes headerBytes(BlockHeader header) {
    return headerBytes(
        header.getNumber(),
        ZeroCopy.toBytes(header.getPreviousHash()),
        ZeroCopy.toBytes(header.getDataHash()));
  }
}
