// SPDX-License-Identifier: Apache-2.0

/**
 * Requests ranges of older blocks from peers in any organization. {@code StateTransfer} sends the
 * requests, and {@code RangeRequests} tracks them. {@code TransferPeers} chooses the peer and the
 * range, based on how each {@code TransferPeer} has responded. {@code Backoff} spaces out the
 * requests to a peer that is silent or has denied a block.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.block.transfer;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
