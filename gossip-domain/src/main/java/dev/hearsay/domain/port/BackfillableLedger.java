// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import java.util.OptionalLong;

/**
 * A {@link Ledger} that can also grow toward block 0. A node backfills the blocks below {@link
 * #first} only if its ledger implements this interface.
 *
 * <p>One thread prepends while another thread appends, and neither may make the other wait.
 *
 * <p>Not promised: that a prepended block survives a crash, or that the ledger checks its content
 * or signatures.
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

  /**
   * Returns the number of the lowest block that is known to have valid signatures, as do all later
   * blocks. Appended blocks count as verified, but prepended blocks count only after {@link
   * #markVerified}. The node does not serve unverified blocks.
   */
  long firstVerified();

  /**
   * Returns the unsigned number below which all stored blocks were prepended, or empty if the
   * ledger does not record this. Without the number, a node whose ledger has no {@link
   * #configuration} treats every stored block as backfilled.
   */
  OptionalLong firstAppended();

  /**
   * Records that the prepended blocks from the given number onward have valid signatures. A crash
   * may lose the record. A number that is not in the ledger is ignored.
   */
  void markVerified(long first);

  /**
   * Durably replaces a prepended block with a copy that differs only in its metadata. Blocks are
   * replaced in descending order.
   *
   * @return false if nothing was stored, in which case the verification of backfilled blocks stops
   *     at the first invalid block
   * @throws java.io.UncheckedIOException in the same cases as {@link #prepend}
   */
  boolean replace(long number, Bytes block);
}
