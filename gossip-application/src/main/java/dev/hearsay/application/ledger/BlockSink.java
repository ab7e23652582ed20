// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import java.util.Optional;

/**
 * Stores blocks in the order of their numbers. May block. Used by one thread at a time, except for
 * {@link #read}.
 *
 * <p>Implement this interface to receive a channel's blocks from a {@link LedgerFollower} when your
 * application commits them and handles configuration updates. To replace only the storage of a node
 * that does both itself, implement {@link dev.hearsay.domain.port.Ledger} instead.
 *
 * <p><b>Durability differs between the two:</b> {@link #append} is durable when it returns. {@code
 * Ledger.append} is not durable until {@code force} returns, like {@link #appendLater}.
 */
public interface BlockSink extends BlockReader, AutoCloseable {

  /** The number of the next block, unsigned. All lower ones are stored or not needed. */
  long height();

  /**
   * The hash of the last block, which the next one must contain; empty if this sink does not know
   * it. The node then accepts any next block after a restart.
   */
  default Bytes lastHash() {
    return Bytes.EMPTY;
  }

  /**
   * Stores a block. When this method returns, the block is as durable as this sink makes it.
   *
   * @param number {@link #height()}, or more if the blocks between will not come
   * @throws java.io.UncheckedIOException if the block cannot be stored
   * @throws RefusedBlockException if the channel must not go on with the block
   */
  void append(long number, Bytes block);

  /**
   * Like {@link #append}, but the block need not be durable before the next {@link #force}. A sink
   * for which durability is expensive implements both, so that several blocks share the cost.
   */
  default void appendLater(long number, Bytes block) {
    append(number, block);
  }

  /**
   * Makes all blocks as durable as this sink can.
   *
   * @throws java.io.UncheckedIOException if that fails
   */
  default void force() {}

  /** {@inheritDoc} This default is for sinks from which other peers get no blocks. */
  @Override
  default Optional<Bytes> read(long number) {
    return Optional.empty();
  }

  @Override
  void close();

  /**
   * A sink that only counts blocks and stores none.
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
