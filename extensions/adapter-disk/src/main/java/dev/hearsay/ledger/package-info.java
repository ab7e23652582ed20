// SPDX-License-Identifier: Apache-2.0

/**
 * Stores blocks on disk. {@link dev.hearsay.ledger.DiskStore} is the store for a followed channel.
 * {@link dev.hearsay.ledger.BlockLog} has the file format and the recovery after a crash, also for
 * the ledgers of a full node.
 */
@NullMarked
package dev.hearsay.ledger;

import org.jspecify.annotations.NullMarked;
