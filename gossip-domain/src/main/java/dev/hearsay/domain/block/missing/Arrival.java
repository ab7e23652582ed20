// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block.missing;

/** How far gossip has come with a block. */
public enum Arrival {
  /** There is no sign of the block. */
  MISSING,
  /** No bytes are arriving yet, but a large push may still be on its way through other peers. */
  AWAITED,
  /** The block, a message that may hold it, or its verification is making progress. */
  ARRIVING,
  /** The block was delivered, is in the ledger, or was skipped. */
  PAST
}
