// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks that gossip does not deliver.
 *
 * <ul>
 *   <li>{@code Backfill} extends a ledger backward to block 0. Each block is proven by the hash in
 *       its successor.
 *   <li>{@code Readmission} extends a ledger forward while its configuration does not admit the
 *       node, for example because the local organization was added later.
 * </ul>
 *
 * <p>Both are a {@code FetchTarget}. A {@code BatchFetcher} supplies a target with one {@code
 * Batch} at a time, from a {@code PeerSource} or an {@code OrdererSource}.
 *
 * <p>{@link dev.hearsay.application.history.ChannelHistory} is the entry point. It has no thread or
 * clock of its own, so the simulator runs it. In a real node, {@link
 * dev.hearsay.application.history.NodeHistory} gives each channel a thread.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.history;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
