// SPDX-License-Identifier: Apache-2.0
/**
 * The ledger of a channel, for Hearsay's own nodes and for applications that do not have a ledger.
 * {@link dev.hearsay.application.ledger.BlockLog} keeps the blocks in a file. {@link
 * dev.hearsay.application.ledger.LedgerFollower} receives blocks from a node, sorts them, stores
 * them in that file or in another {@link dev.hearsay.application.ledger.BlockSink}, and reports the
 * height to the node.
 *
 * <p>This package uses only the public API of {@link dev.hearsay.application.service}.
 */
@NullMarked
package dev.hearsay.application.ledger;

import org.jspecify.annotations.NullMarked;
