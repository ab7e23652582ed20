// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches missing blocks. {@code BlockFetcher} is the entry point, and tries the faster mechanism
 * first. Each mechanism receives a different kind of response, so each keeps its own record of the
 * peers that it has asked:
 *
 * <ol>
 *   <li>{@code BlockPull} pulls recent blocks that are missing, and also runs periodically. {@code
 *       PullRound} tracks the requests until the round ends.
 *   <li>{@code StateTransfer} requests ranges if many blocks are missing, a gap persists, or the
 *       {@code LocalSource} is missing. {@code RangeRequests} tracks the requests.
 * </ol>
 *
 * <p>If the channel may skip blocks, {@code LostBlockDetector} decides when to stop waiting. A
 * second {@code StateTransfer} then fetches the skipped blocks that the application still lacks.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.block.fetch;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
