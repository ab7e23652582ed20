// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks of a node's channels from the ordering service, as a Fabric leader peer does.
 *
 * <p>Start with {@link dev.hearsay.application.delivery.OrdererDelivery}. With leader election,
 * {@code ChannelCandidate} decides when to fetch as the leader, and {@code Standby} when to fetch
 * in its place.
 */
@NullMarked
package dev.hearsay.application.delivery;

import org.jspecify.annotations.NullMarked;
