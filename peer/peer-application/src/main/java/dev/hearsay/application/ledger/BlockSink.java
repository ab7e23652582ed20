// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import java.util.Optional;

/**
 * Stores blocks in ascending order. Its methods may block. Except for {@link #read}, they are
 * called by one thread at a time.
 *
 * <p>Implement this interface to receive a channel's blocks from a {@link LedgerFollower} if your
 * application commits the blocks and handles configuration updates. If the node performs both tasks
 * and you want to replace only its storage, implement {@link dev.hearsay.domain.port.Ledger}
 * instead.
 *
 * <p><b>The two interfaces differ in durability:</b> a block is durable as soon as {@link #append}
 * returns. With {@code Ledger.append}, as with {@link #appendLater}, a block is not durable until
 * {@code force} returns.
 *
 * <p><b>A wrapper must forward the default methods.</b> Otherwise, it silently loses the durability
 * of {@link #force}, the hash chain check of {@link #lastHash}, and the blocks that {@link #read}
 * serves.
 */
public interface BlockSink extends BlockReader, AutoCloseable {

  /**
   * Returns the number of the next block, unsigned. All earlier blocks are either stored or not
   * needed.
   */
  long height();

  /**
   * Returns the hash of the last block, which the next block must contain. Returns empty if this
   * sink does not track the hash, in which case the node accepts any next block after a restart,
   * without a warning.
   */
  default Bytes lastHash() {
    return Bytes.EMPTY;
  }

  /**
   * Stores a block. When this method returns, the block is as durable as this sink can make it.
   *
   * @param number the block number: {@link #height()}, or higher if the blocks in between were
   *     skipped
   * @throws java.io.UncheckedIOException if the block cannot be stored
   * @throws RefusedBlockException if the channel must not continue with this block
   */
  void append(long number, Bytes block);

  /**
   * Stores a block like {@link #append}, but the block does not have to be durable until the next
   * call to {@link #force}. If durability is expensive, implement both methods so that several
   * blocks share the cost.
   */
  default void appendLater(long number, Bytes block) {
    append(number, block);
  }

  /**
   * Makes all stored blocks as durable as this sink can make them.
   *
   * @throws java.io.UncheckedIOException if the blocks cannot be made durable
   */
  default void force() {}

  /**
   * {@inheritDoc} The default implementation returns empty, for sinks that do not serve blocks to
   * other peers.
   */
  @Override
  default Optional<Bytes> read(long number) {
    return Optional.empty();
  }

  @Override
  void close();

  /**
   * Returns a sink that counts blocks without storing them.
   *
   * @param first the number of the first block
   */
  static BlockSink counting(long first) {
    return new BlockSink() {
      private long height = first;

      @Override
      public long height() {
        return height;
      }

      @Override
      public void append(long number, Bytes block) {
        height = number + 1;
      }

      @Override
      public void close() {}
    };
  }
}
