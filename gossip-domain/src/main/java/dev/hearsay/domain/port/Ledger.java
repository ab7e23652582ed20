// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * The blocks of one channel, in order. From {@link #first} to {@link #height} none is missing.
 *
 * <p>Implement this port to replace the storage of a node that validates configuration updates and
 * commits blocks itself. If your application commits blocks and only wants to receive them from a
 * {@code LedgerFollower}, implement the application layer's {@code BlockSink} instead.
 *
 * <p><b>Durability differs between the two:</b> {@link #append} is not durable until {@link #force}
 * returns, like {@code BlockSink.appendLater}. {@code BlockSink.append} is durable when it returns.
 *
 * <p>One thread at a time appends. Others may read meanwhile, and wait for nobody.
 *
 * <p>All methods that need a disk throw {@link java.io.UncheckedIOException} if it is full or
 * broken. Blocks that were not durable then may be gone: {@link #height} tells. Later calls try
 * again.
 *
 * <p>Not promised: that a block is valid, or continues the one before it.
 */
public interface Ledger extends BlockReader, AutoCloseable {

  /**
   * The number of the first block, unsigned; that of the next one if there is none. Single blocks
   * below it may be here, too.
   */
  long first();

  /** The number of the next block, unsigned. */
  long height();

  /** The newest block that was appended with a configuration in force; empty if there is none. */
  Optional<Bytes> configuration();

  /**
   * Appends a block <b>without making it durable</b>: a crash may lose it until {@link #force}
   * returns.
   *
   * @param number {@link #height()}, or more if nobody has the blocks between: the ledger then
   *     begins again with this block, and keeps its {@link #configuration}
   * @param configures whether the next blocks are verified by the configuration in this one; has no
   *     effect on durability
   * @throws IllegalArgumentException if the number is lower; nothing is appended
   */
  void append(long number, Bytes block, boolean configures);

  /**
   * Appends a block whose configuration, if it has one, never comes into force: its transaction is
   * invalid, or the node has joined with a later one. A ledger that finds out by itself which
   * configuration is in force must remember this.
   *
   * @param number as for {@link #append}
   */
  default void appendInvalidConfiguration(long number, Bytes block) {
    append(number, block, false);
  }

  /** Makes all blocks as durable as this ledger can. */
  void force();

  /** Closes the ledger; blocks may be absent then. Further calls have no effect. */
  @Override
  void close();
}
