// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;

/** Observes the blocks of all channels as they are committed. Called on one thread per channel. */
public interface CommitListener {

  /**
   * Receives a block before it is appended to the ledger. After a crash between the two, the block
   * is passed again. If this method throws, the block is not appended and the channel stops.
   */
  default void committing(ChannelId channel, long number, Bytes block) {}

  /**
   * Reports a block that was appended. It need not be durable yet.
   *
   * @param hash its hash; empty if the crypto adapter computes none
   * @param bytes its size
   */
  default void committed(BlockSummary block, Bytes hash, int bytes) {}
}
