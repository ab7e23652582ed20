// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import dev.hearsay.domain.InternalApi;

/**
 * A snapshot of this node's progress in receiving a channel's blocks.
 *
 * @param height the height of this node's ledger, unsigned
 * @param newest the greatest ledger height among this node and its peers, unsigned
 * @param pushed the number of blocks that this node has received by push
 */
@InternalApi
public record BlockProgress(long height, long newest, long pushed) {}
