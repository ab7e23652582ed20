// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * The blocks of one channel, in order. There are no gaps between {@link #first} and {@link
 * #height}.
 *
 * <p>Implement this port to replace a node's storage. <b>A block is not durable until {@link
 * #force} returns.</b>
 *
 * <p>Only one thread appends at a time. Other threads may read concurrently, and never have to wait
 * for another thread.
 *
 * <p>Every method that accesses the disk throws {@link java.io.UncheckedIOException} if the disk is
 * full or has failed. Blocks that were not yet durable may then be lost; check {@link #height} to
 * find out. Later calls try the disk again.
 *
 * <p>Not promised: that a block is valid, or that it chains to the previous block.
 *
 * <p>A ledger that can also store earlier blocks implements {@link BackfillableLedger}, and so does
 * a wrapper around such a ledger. The node then backfills it, and serves only its verified blocks.
 */
public interface Ledger extends BlockReader, AutoCloseable {

  /**
   * Returns the number of the first block, or the number of the next block if the ledger is empty.
   * The value is unsigned. The ledger may also hold individual blocks below this number.
   */
  long first();

  /** Returns the number of the next block to be appended, as an unsigned value. */
  long height();

  /**
   * Returns the most recently appended block whose configuration took effect, or empty if there is
   * no such block.
   */
  Optional<Bytes> configuration();

  /**
   * Appends a block <b>without making it durable</b>. Until {@link #force} returns, the block may
   * be lost in a crash.
   *
   * @param number the block number, normally {@link #height()}. It may be higher if no source has
   *     the blocks in between, and either the join block is ahead of the ledger or the ledger holds
   *     no other block. In that case, the ledger restarts at this block and keeps its {@link
   *     #configuration}
   * @param configures whether subsequent blocks are verified with the configuration in this block;
   *     has no effect on durability
   * @throws IllegalArgumentException if the number is below the height; nothing is appended
   */
  void append(long number, Bytes block, boolean configures);

  /**
   * Appends a block whose configuration, if it has one, never takes effect. This is the case when
   * the block's transaction is invalid, or when the node joined the channel with a later
   * configuration. A ledger that determines the active configuration on its own must record that
   * this block's configuration is to be ignored.
   *
   * <p>The default implementation appends an ordinary block, which is right for a ledger that
   * relies on the argument {@code configures} of {@link #append}.
   *
   * @param number the block number, as for {@link #append}
   */
  default void appendInvalidConfiguration(long number, Bytes block) {
    append(number, block, false);
  }

  /** Makes all appended blocks durable, to the extent that this ledger supports durability. */
  void force();

  /**
   * Closes the ledger, after which reads may report blocks as missing. Subsequent calls have no
   * effect.
   */
  @Override
  void close();
}
