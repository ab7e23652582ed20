// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.UnusableConfigException;
import java.util.Optional;
import java.util.Set;

/**
 * A summary of a block. The block's signatures are not verified; use {@link FabricBlockVerifier}
 * for that.
 *
 * @param channel the channel of the block's first transaction
 * @param number the block number (unsigned)
 * @param hash the header hash, which the next block stores as its previous hash
 * @param transactions the number of transactions
 * @param signatures the number of orderer signatures; a genesis block has none
 * @param lastConfiguration the number of the latest configuration block (unsigned), as signed by
 *     the orderers; for a configuration block, this is its own number
 */
public record BlockHeadline(
    ChannelId channel,
    long number,
    Bytes hash,
    int transactions,
    int signatures,
    long lastConfiguration) {

  /** The algorithm names that Fabric treats as SHA-256, even though one of them contains "SHA3". */
  private static final Set<String> FABRIC_SHA256_NAMES = Set.of("SHA256", "SHA3_256");

  /**
   * Summarizes a block, or returns empty if the block is malformed or its data hash is wrong. The
   * data hash is checked with SHA-256 unless the block contains a configuration that specifies
   * another hash function.
   */
  public static Optional<BlockHeadline> of(Bytes serialized) {
    return of(serialized, HashFunction.SHA256).or(() -> ofOtherNetwork(serialized));
  }

  private static Optional<BlockHeadline> ofOtherNetwork(Bytes serialized) {
    try {
      return ConfigBlocks.hashingAlgorithm(serialized)
          .filter(name -> !FABRIC_SHA256_NAMES.contains(name))
          .flatMap(name ->
              SignatureProvider.hashNamed(name)
                  .map(function -> of(serialized, function))
                  .orElseGet(() -> of(serialized, BlockLink.UNKNOWN)));
    } catch (UnusableConfigException malformed) {
      return Optional.empty();
    }
  }

  /** Summarizes a block of a network that uses the given hash function. */
  static Optional<BlockHeadline> of(Bytes serialized, HashFunction function) {
    try {
      Block block = SerializedBlocks.parse(serialized);
      return BlockHashes.hasValidDataHash(block, function)
          ? summarize(block, function.hash(BlockHashes.headerBytes(block.getHeader())))
          : Optional.empty();
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Summarizes a block of a network that may use a different hash function. The data hash is not
   * checked.
   *
   * @param link the block's hashes, as computed by the node's crypto adapter; if they are unknown,
   *     the summary has no hash
   * @return the summary, or empty if the block is malformed
   */
  public static Optional<BlockHeadline> of(Bytes serialized, BlockLink link) {
    try {
      return summarize(SerializedBlocks.parse(serialized), link.hash());
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<BlockHeadline> summarize(Block block, Bytes hash)
      throws InvalidProtocolBufferException {
    return SerializedBlocks.summarize(block)
        .map(summary ->
            new BlockHeadline(
                summary.channel(),
                summary.number(),
                hash,
                summary.transactions(),
                summary.signatures(),
                summary.lastConfiguration()));
  }
}
