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
 * <p>Both are a {@link dev.hearsay.application.fetch.FetchTarget}, whose blocks come from peers or
 * an {@code OrdererSource}. Two channels backfill at a time, not counting those whose source has
 * been silent for three seconds.
 */
@InternalApi
@NullMarked
package dev.hearsay.peer.history;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
