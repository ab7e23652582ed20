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
 */
@InternalApi
public record RequiredBlocks(long from, boolean hasLedger) {

  /** Any block may be skipped if no peer has it. */
  public static final RequiredBlocks NONE = new RequiredBlocks(BlockNumbers.HIGHEST, false);

  /** A ledger needs every block. */
  public static final RequiredBlocks ALL = new RequiredBlocks(0, true);
}
