// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;

/**
 * The blocks that a channel must wait for, however long that takes.
 *
 * @param from the lowest block number that must not be skipped, unsigned
 * @param hasLedger whether a ledger stores the committed blocks, so that they need not stay in
 *     memory for other peers
 * @param unwantedBelow the first block that the application wants, or 0. A gap that lies entirely
 *     below both this block and {@code from} is skipped once every peer has confirmed its denial
 * @param joinBlock the number of the configuration block with which the channel was joined, or 0
 */
@InternalApi
public record RequiredBlocks(long from, boolean hasLedger, long unwantedBelow, long joinBlock) {

  /** Any block may be skipped if no peer has it. */
  public static final RequiredBlocks NONE = new RequiredBlocks(BlockNumbers.HIGHEST, false);

  /** A ledger needs every block. */
  public static final RequiredBlocks ALL = new RequiredBlocks(0, true);

  /** Creates the requirement of an application that wants every block that it can get. */
  public RequiredBlocks(long from, boolean hasLedger) {
    this(from, hasLedger, 0, 0);
  }

  /**
   * Returns the end of the unwanted blocks up to the join block. They were signed under older
   * configurations, so the node may be unable to verify them.
   */
  public long endOfUnwantedHistory() {
    return BlockNumbers.isBelow(joinBlock, unwantedBelow) ? joinBlock + 1 : unwantedBelow;
  }
}
