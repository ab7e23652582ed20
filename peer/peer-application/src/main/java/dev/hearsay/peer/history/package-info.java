// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks that gossip does not deliver.
 *
 * <ul>
 *   <li>{@link dev.hearsay.peer.history.Backfill} extends a ledger backward to block 0. Each
 *       block's content is proven by the hash in its successor, and {@code SignatureAudit} verifies
 *       its signatures before it is served.
 *   <li>{@link dev.hearsay.peer.history.CatchUp} extends a ledger forward while its configuration
 *       does not admit the node, or when it has stalled.
 * </ul>
 *
 * <p>Both are a {@code FetchTarget}. A {@code BatchFetcher} supplies a target with one {@code
 * Batch} at a time, from a {@code PeerSource} or an {@code OrdererSource}. None of these classes
 * has a thread or a clock of its own, so the simulator runs them.
 *
 * <p>A fetcher that has no useful source retries at least once a minute. A batch that outgrows its
 * {@code BatchMemory} is dropped, and the next batch is a single block. Two channels backfill at a
 * time, not counting those whose source has been silent for three seconds.
 */
@InternalApi
@NullMarked
package dev.hearsay.peer.history;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
