// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.config.HashedBlock;
import java.util.Optional;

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

  /**
   * Summarizes a block, or returns empty if the block is malformed or its data hash is wrong. The
   * data hash is checked with SHA-256 unless the block contains a configuration that specifies
   * another hash function.
   */
  public static Optional<BlockHeadline> of(Bytes serialized) {
    // A method reference would load Bouncy Castle, which a SHA-256 block does not need.
    return HashedBlock.ofAnyNetwork(serialized, name -> SignatureProvider.hashNamed(name))
        .map(BlockHeadline::from);
  }

  /** Summarizes a block of a network that uses the given hash function. */
  static Optional<BlockHeadline> of(Bytes serialized, HashFunction function) {
    return HashedBlock.of(serialized, function).map(BlockHeadline::from);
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
    return HashedBlock.unchecked(serialized, link.hash()).map(BlockHeadline::from);
  }

  private static BlockHeadline from(HashedBlock block) {
    BlockSummary summary = block.summary();
    return new BlockHeadline(
        summary.channel(),
        summary.number(),
        block.hash(),
        summary.transactions(),
        summary.signatures(),
        summary.lastConfiguration());
  }
}
