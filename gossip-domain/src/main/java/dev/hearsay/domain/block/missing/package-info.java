// SPDX-License-Identifier: Apache-2.0

/**
 * Decides which blocks are worth requesting, without requesting any. {@code MissingBlocks} knows
 * which blocks are overdue and which are still in transit, and {@code LocalSource} knows which node
 * requests them from other organizations.
 *
 * <p>The node learns two different delays. Each is a {@code DelayEstimate}, which {@code
 * TransferTimeEstimate} scales by size:
 *
 * <ul>
 *   <li>{@code LargePushDetector}: from missing a large block until it is pushed in one piece,
 *       possibly over several hops.
 *   <li>{@code BlockRequests}: from sending a request until the response arrives.
 * </ul>
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.block.missing;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
