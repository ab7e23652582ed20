// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks that gossip does not deliver. A {@link
 * dev.hearsay.application.fetch.BatchFetcher} supplies a {@link
 * dev.hearsay.application.fetch.FetchTarget} with one batch at a time, from peers or another
 * source. None of these classes has a thread or a clock of its own, so the simulator runs them.
 *
 * <p>A fetcher that has no useful source retries at least once a minute. A batch that outgrows its
 * memory is dropped, and the next batch is a single block.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.fetch;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
