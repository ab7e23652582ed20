// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;

/**
 * Where a followed channel keeps its blocks, and how far its consumer has come. Numbers are
 * unsigned. <b>A change is not durable until {@link #force} returns.</b>
 *
 * <p>Only one thread calls the methods of this interface at a time, but other threads may {@link
 * #read} concurrently. Any method may throw an unchecked exception, for example if the disk is
 * full. Changes that were not durable may then be lost, and the node makes them again.
 *
 * <p>Not promised: that the store has every block below its height. It must keep its last block,
 * its latest configuration block, and the blocks from its position on.
 */
public interface ChannelStore extends BlockReader {

  /** Returns the last block's number plus one, or 1 if the store is empty. */
  long height();

  /**
   * Adds a block, and keeps the earlier ones.
   *
   * @param number the {@link #height}, or a higher number if the application has allowed a gap
   */
  void append(long number, Bytes block);

  /** Returns the last value that was passed to {@link #savePosition}, or 1 if there is none. */
  long position();

  /** Records the number of the next block that the consumer needs. */
  void savePosition(long number);

  /**
   * Makes all changes durable, to the extent that this store supports durability. One exception
   * saves a store a second force per block: if a block was appended after the last {@link
   * #savePosition}, a crash may still restore an earlier position, unless the block follows a gap.
   */
  void force();
}
