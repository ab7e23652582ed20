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
 * A summary of a block. Its signatures are not verified: see {@link FabricBlockVerifier}.
 *
 * @param channel the channel of its first transaction
 * @param number the number, unsigned
 * @param hash the hash of the header, which the next block contains
 * @param transactions the number of transactions
 * @param signatures the number of orderers' signatures; a genesis block has none
 * @param lastConfiguration the number of the last configuration block, unsigned, as the orderers
 *     signed it; that of this block if it contains a configuration
 */
public record BlockHeadline(
    ChannelId channel,
    long number,
    Bytes hash,
    int transactions,
    int signatures,
    long lastConfiguration) {

  /** Names of a channel's hash function with which Fabric hashes by SHA-256 nevertheless. */
  private static final Set<String> OF_FABRIC = Set.of("SHA256", "SHA3_256");

  /**
   * Summarizes a block; empty if the bytes are malformed, or the data hash is wrong. That is made
   * with SHA-256, unless a configuration in the block names another function.
   */
  public static Optional<BlockHeadline> of(Bytes serialized) {
    return of(serialized, HashFunction.SHA256).or(() -> ofOtherNetwork(serialized));
  }

  private static Optional<BlockHeadline> ofOtherNetwork(Bytes serialized) {
    try {
      return ConfigBlocks.hashingAlgorithm(serialized)
          .filter(name -> !OF_FABRIC.contains(name))
          .flatMap(name ->
              SignatureProvider.hashNamed(name)
                  .map(function -> of(serialized, function))
                  .orElseGet(() -> of(serialized, BlockLink.UNKNOWN)));
    } catch (UnusableConfigException malformed) {
      return Optional.empty();
    }
  }

  /** Likewise, for a network with this hash function. */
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
   * Summarizes a block of a network that may have another hash function. The data hash is not
   * checked.
   *
   * @param link the hashes as the crypto of the node tells them; the summary has no hash if they
   *     are not known
   * @return empty if the bytes are malformed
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
