// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;

/**
 * A {@link Ledger} that can also grow toward block 0. A node backfills the blocks below {@link
 * #first} only if its ledger implements this interface.
 *
 * <p>One thread prepends while another thread appends, and neither may make the other wait.
 */
public interface BackfillableLedger extends Ledger {

  /**
   * Stores the block that precedes the {@linkplain #first first} block. Neither {@link #height} nor
   * {@link #configuration} changes. A crash may lose the most recently prepended blocks, but never
   * leaves a gap. If the ledger restarts at a later block, all prepended blocks may be lost.
   *
   * @param number the block number, unsigned
   * @return false if nothing was stored because {@code number} is not directly below the first
   *     block, which happens if the ledger has just restarted at a later block
   * @throws java.io.UncheckedIOException if the disk has failed, or if the remaining space is
   *     reserved for new blocks
   */
  boolean prepend(long number, Bytes block);
}
