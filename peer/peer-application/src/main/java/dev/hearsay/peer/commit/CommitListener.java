// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.BlockReader;

/**
 * A listener that is notified when a block is committed in any channel. Each channel calls the
 * listener on that channel's own thread. While the process runs, each method receives every block
 * once and in order, even if a write fails and is repeated.
 */
public interface CommitListener {

  /**
   * Reports that a channel starts or restarts, before the node joins it.
   *
   * @param height the number of the next block, unsigned
   * @param ledger the earlier blocks, as far as the node has them. Any thread may read them
   */
  void startsAt(ChannelId channel, long height, BlockReader ledger);

  /** Reports that blocks are skipped, just before {@link #committing} receives the next block. */
  void skipped(ChannelId channel, BlockRange blocks);

  /**
   * Receives a block before it is appended to the ledger. If the process crashes before the append,
   * the listener receives the block again. If this method throws, the block is not appended and the
   * channel stops.
   */
  void committing(ChannelId channel, long number, Bytes block);

  /**
   * Reports that a block was appended. The block may not be durable yet.
   *
   * @param hash the block's hash, or empty if the crypto adapter does not compute hashes
   * @param bytes the block's size
   */
  void committed(BlockSummary block, Bytes hash, int bytes);

  /** A listener that ignores every report. Override the methods that you need. */
  class Ignoring implements CommitListener {
    @Override
    public void startsAt(ChannelId channel, long height, BlockReader ledger) {}

    @Override
    public void skipped(ChannelId channel, BlockRange blocks) {}

    @Override
    public void committing(ChannelId channel, long number, Bytes block) {}

    @Override
    public void committed(BlockSummary block, Bytes hash, int bytes) {}
  }
}
