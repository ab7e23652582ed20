// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.common.Block;
import java.util.Optional;
import java.util.Set;

/**
 * A block's summary and its header hash. The block's signatures are not verified.
 *
 * @param summary what the block says about itself
 * @param hash the header hash, which has no bytes if the network's hash function is unavailable
 */
@InternalApi
public record HashedBlock(BlockSummary summary, Bytes hash) {

  /** The algorithm names that Fabric treats as SHA-256, even though one of them contains "SHA3". */
  private static final Set<String> FABRIC_SHA256_NAMES = Set.of("SHA256", "SHA3_256");

  /**
   * Reads a block of any network. The data hash is checked with SHA-256 unless the block contains a
   * configuration that specifies another hash function. If that function is not among {@code
   * functions}, the data hash is not checked.
   *
   * @return the result, or empty if the block is malformed or its data hash is wrong
   */
  public static Optional<HashedBlock> ofAnyNetwork(Bytes serialized, HashFunctions functions) {
    return of(serialized, HashFunction.SHA256).or(() -> ofOtherNetwork(serialized, functions));
  }

  private static Optional<HashedBlock> ofOtherNetwork(Bytes serialized, HashFunctions functions) {
    try {
      return ConfigBlocks.hashingAlgorithm(serialized)
          .filter(name -> !FABRIC_SHA256_NAMES.contains(name))
          .flatMap(name ->
              functions
                  .named(name)
                  .map(function -> of(serialized, function))
                  .orElseGet(() -> unchecked(serialized, Bytes.EMPTY)));
    } catch (UnusableConfigException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Reads a block of a network that uses the given hash function.
   *
   * @return the result, or empty if the block is malformed or its data hash is wrong
   */
  public static Optional<HashedBlock> of(Bytes serialized, HashFunction function) {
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
   * Reads a block whose header hash the caller supplies. The data hash is not checked.
   *
   * @return the result, or empty if the block is malformed
   */
  public static Optional<HashedBlock> unchecked(Bytes serialized, Bytes hash) {
    try {
      return summarize(SerializedBlocks.parse(serialized), hash);
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<HashedBlock> summarize(Block block, Bytes hash)
      throws InvalidProtocolBufferException {
    return SerializedBlocks.summarize(block).map(summary -> new HashedBlock(summary, hash));
  }
}
