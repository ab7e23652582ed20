// SPDX-License-Identifier: Apache-2.0

/**
 * Records which of a channel's blocks the node has. {@code PendingBlocks} holds the blocks that are
 * being verified, {@code DeliveredBlocks} remembers the delivered numbers, and {@code BlockStore}
 * keeps recent blocks for other peers. Based on these and the {@code LookAhead}, {@code BlockGate}
 * decides which blocks are accepted. {@code BlockContext} gives the other packages access to this
 * state, and to the channel's {@code BlockExtension}.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
